package dev.tasuki.cli.importer.draft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Knows how a shell reads each character of a script: as code, in quotes, or as data. */
public final class ShellQuoting {
  private static final Pattern HERE =
      Pattern.compile("<<-?\\h*(?:'([^'\\n]+)'|\"([^\"\\n]+)\"|(\\\\?)([\\w.-]++)(?!>))");

  /** Where a character stands. */
  public enum Context {
    CODE,
    ARITHMETIC,
    SINGLE_QUOTES,
    /** Between {@code $'} and {@code '}. */
    DOLLAR_QUOTES,
    DOUBLE_QUOTES,
    /** After a backslash. */
    ESCAPED,
    COMMENT,
    HERE_DOCUMENT,
    /** In a here-document whose delimiter is quoted. */
    LITERAL_DOCUMENT
  }

  /**
   * A here-document whose delimiter is quoted.
   *
   * @param from where the delimiter begins, with its quotes; {@code to} is where it ends
   * @param body where the text begins; {@code end} is where it ends
   */
  record LiteralDocument(int from, int to, String delimiter, int body, int end) {}

  private record Announced(int from, int to, String delimiter, boolean literal) {}

  private record Nesting(Context context, String closer) {}

  final List<LiteralDocument> literalDocuments = new ArrayList<>();
  private final String text;
  private final Context[] contexts;
  private final boolean[] nested;
  private final Deque<Nesting> open = new ArrayDeque<>();
  private final List<Announced> announced = new ArrayList<>();

  public ShellQuoting(String text) {
    this.text = text;
    contexts = new Context[text.length()];
    nested = new boolean[text.length()];
    int at = 0;
    while (at < text.length()) {
      at = read(at);
    }
  }

  public Context at(int position) {
    return contexts[position];
  }

  /** Whether {@code $NAME} at this position is a variable. */
  public boolean expands(int position) {
    return switch (contexts[position]) {
      case CODE, ARITHMETIC, DOUBLE_QUOTES, HERE_DOCUMENT -> true;
      case SINGLE_QUOTES, DOLLAR_QUOTES, ESCAPED, COMMENT, LITERAL_DOCUMENT -> false;
    };
  }

  /** The text with {@code _} for each character that is no code, and spaces for comments. */
  public String code() {
    return hiding(false);
  }

  /** The same, also without what stands in parentheses and backticks. */
  public String outerCode() {
    return hiding(true);
  }

  private String hiding(boolean inner) {
    StringBuilder shown = new StringBuilder(text);
    for (int i = 0; i < contexts.length; i++) {
      boolean joinsLines = text.startsWith("\\\n", contexts[i] == Context.ESCAPED ? i - 1 : i);
      if (inner && nested[i]) {
        shown.setCharAt(i, '_');
      } else if (contexts[i] == Context.COMMENT || joinsLines) {
        shown.setCharAt(i, ' ');
      } else if (contexts[i] != Context.CODE) {
        shown.setCharAt(i, '_');
      }
    }
    return shown.toString();
  }

  private int read(int at) {
    Context now = open.isEmpty() ? Context.CODE : open.getFirst().context();
    char c = text.charAt(at);
    if (c == DraftText.OPEN) {
      return mark(at, Math.max(at, text.indexOf(DraftText.CLOSE, at)) + 1, now);
    }
    if (!open.isEmpty() && text.startsWith(open.getFirst().closer(), at)) {
      int end = mark(at, at + open.getFirst().closer().length(), now);
      open.removeFirst();
      return end;
    }
    if (now == Context.SINGLE_QUOTES) {
      return mark(at, at + 1, now);
    }
    if (c == '\\' && at + 1 < text.length() && text.charAt(at + 1) != DraftText.OPEN) {
      return mark(mark(at, at + 1, now), at + 2, Context.ESCAPED);
    }
    if (now == Context.DOLLAR_QUOTES) {
      return mark(at, at + 1, now);
    }
    if (text.startsWith("$((", at) || (now == Context.CODE && text.startsWith("((", at))) {
      return enter(at, c == '$' ? 3 : 2, Context.ARITHMETIC, "))");
    }
    if (text.startsWith("$(", at) || c == '`') {
      return enter(at, c == '`' ? 1 : 2, Context.CODE, c == '`' ? "`" : ")");
    }
    if (c == '(' && now != Context.DOUBLE_QUOTES) {
      return enter(at, 1, now, ")");
    }
    return now == Context.CODE ? code(at, c) : mark(at, at + 1, now);
  }

  private int code(int at, char c) {
    if (text.startsWith("$'", at)) {
      return enter(at, 2, Context.DOLLAR_QUOTES, "'");
    }
    if (c == '\'' || c == '"') {
      return enter(at, 1, c == '"' ? Context.DOUBLE_QUOTES : Context.SINGLE_QUOTES, "" + c);
    }
    if (c == '#' && (at == 0 || Character.isWhitespace(text.charAt(at - 1)))) {
      return mark(at, endOfLine(at), Context.COMMENT);
    }
    if (text.startsWith("<<<", at)) {
      return mark(at, at + 3, Context.CODE);
    }
    Matcher here = HERE.matcher(text).region(at, text.length());
    if (c == '<' && here.lookingAt()) {
      int group = here.group(1) != null ? 1 : here.group(2) != null ? 2 : 4;
      boolean literal = group != 4 || !here.group(3).isEmpty();
      announced.add(new Announced(here.start(group) - 1, here.end(), here.group(group), literal));
      return mark(at, here.end(), Context.CODE);
    }
    int next = mark(at, at + 1, Context.CODE);
    return c == '\n' ? documents(next) : next;
  }

  /** Reads the here-documents that the line before has announced. */
  private int documents(int first) {
    int at = first;
    for (Announced one : announced) {
      int end = at;
      while (end < text.length()
          && !text.substring(end, endOfLine(end)).strip().equals(one.delimiter())) {
        end = Math.min(text.length(), endOfLine(end) + 1);
      }
      mark(at, endOfLine(end), one.literal() ? Context.LITERAL_DOCUMENT : Context.HERE_DOCUMENT);
      if (one.literal()) {
        literalDocuments.add(new LiteralDocument(one.from(), one.to(), one.delimiter(), at, end));
      } else {
        markEscapes(at, end);
      }
      at = mark(endOfLine(end), Math.min(text.length(), endOfLine(end) + 1), Context.CODE);
    }
    announced.clear();
    return at;
  }

  private void markEscapes(int from, int to) {
    for (int i = from + 1; i < to; i++) {
      boolean escaped = text.charAt(i - 1) == '\\' && contexts[i - 1] != Context.ESCAPED;
      if (escaped && text.charAt(i) != DraftText.OPEN) {
        contexts[i] = Context.ESCAPED;
      }
    }
  }

  private int endOfLine(int at) {
    int end = text.indexOf('\n', at);
    return end < 0 ? text.length() : end;
  }

  private int enter(int at, int length, Context context, String closer) {
    open.addFirst(new Nesting(context, closer));
    return mark(at, at + length, context);
  }

  private int mark(int from, int to, Context context) {
    Arrays.fill(contexts, from, to, context);
    Arrays.fill(nested, from, to, !open.isEmpty());
    return to;
  }
}
