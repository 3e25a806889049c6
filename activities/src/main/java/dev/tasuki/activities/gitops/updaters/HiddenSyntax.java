package dev.tasuki.activities.gitops.updaters;

import dev.tasuki.activities.git.FileEditor;
import dev.tasuki.catalogue.git.FileEdit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A file with marks in place of what is not YAML, so that {@link FileEditor} can edit it: the
 * actions of a template, or the comments of JSON5.
 *
 * @param text with the marks
 * @param parts what each mark stands for, in order
 */
record HiddenSyntax(String text, List<String> parts) {
  /** Stands for a part of a value. */
  static final String VALUE = "\uE000";

  /** Stands for the rest of a line, as a comment. */
  static final String LINE = " #\uE001";

  /** Stands for a comment that more text follows on the same line. */
  private static final String GAP = " #\uE002\n";

  private static final Pattern MARK = Pattern.compile(VALUE + "|" + LINE + "| #\uE002\r?\n");

  /**
   * Braces within an action are quoted, which is how a chart writes an ApplicationSet's actions.
   */
  private static final String ACTION =
      "\\{\\{(?:`[^`]{0,200}+`|\"[^\"\\n]{0,200}+\"|[^{}]){0,1000}+}}";

  private static final Pattern ACTIONS =
      Pattern.compile("(?m)(^(?:[ \\t]*+" + ACTION + "){1,20}+[ \\t]*+$)|" + ACTION);
  private static final Pattern JSON5 =
      Pattern.compile(
          "\"(?:[^\"\\\\]++|\\\\.)*+\"|('(?:[^'\\\\]++|\\\\.)*+')"
              + "|(//[^\\r\\n]*+|/\\*(?:[^*]++|\\*(?!/))*+\\*/)([ \\t]*+(?=[\\r\\n]|\\z))?",
          Pattern.DOTALL);

  HiddenSyntax {
    parts = List.copyOf(parts);
  }

  static HiddenSyntax ofTemplate(String text) {
    return hide(text, ACTIONS, action -> action.group(1) == null ? VALUE : LINE);
  }

  static HiddenSyntax ofJson5(String text) {
    return hide(
        text,
        JSON5,
        token -> {
          if (token.group(2) != null) {
            return token.group(3) == null ? GAP : LINE;
          }
          return token.group(1) != null && token.group().contains("\\'") ? VALUE : token.group();
        });
  }

  /** What the marks between two indexes stand for, of those that take a line. */
  List<String> linesBetween(int start, int end) {
    List<MatchResult> marks = MARK.matcher(text).results().limit(parts.size()).toList();
    return IntStream.range(0, marks.size())
        .filter(at -> marks.get(at).group().equals(LINE))
        .filter(at -> marks.get(at).start() >= start && marks.get(at).start() < end)
        .mapToObj(parts::get)
        .toList();
  }

  /**
   * The real file after edits of the text between two indexes; absent if they touched a mark.
   * Throws if the editor refuses one.
   */
  Optional<String> edited(int start, int end, List<FileEdit> edits) {
    Optional<String> part = Optional.of(text.substring(start, end));
    for (FileEdit edit : edits) {
      part = FileEditor.apply(edit, part);
    }
    String edited = text.substring(0, start) + part.orElseThrow() + text.substring(end);
    if (MARK.matcher(edited).results().count() != parts.size()) {
      return Optional.empty();
    }
    Iterator<String> hidden = parts.iterator();
    return Optional.of(
        MARK.matcher(edited).replaceAll(_ -> Matcher.quoteReplacement(hidden.next())));
  }

  static FileEdit edit(String file, FileEdit.Operator operator, String field, Object value) {
    return new FileEdit(
        file,
        operator,
        Optional.of(field),
        Optional.of(value),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static HiddenSyntax hide(
      String text, Pattern syntax, Function<MatchResult, String> markOf) {
    List<String> parts = new ArrayList<>();
    String marked =
        syntax
            .matcher(text)
            .replaceAll(found -> {
              String mark = markOf.apply(found);
              if (!mark.equals(found.group())) {
                parts.add(found.group());
              }
              return Matcher.quoteReplacement(mark);
            });
    return new HiddenSyntax(marked, parts);
  }
}
