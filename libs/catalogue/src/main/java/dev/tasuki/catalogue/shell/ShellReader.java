package dev.tasuki.catalogue.shell;

import dev.tasuki.catalogue.shell.ShellText.LiteralDocument;
import dev.tasuki.catalogue.shell.ShellToken.Nested;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Splits a shell script into its simple commands. It accepts any text, and expands nothing.
 *
 * <p>Open runs rely on {@link #commands} and {@link #tokens}: they decide which files an approval
 * binds, and where checks are inserted. Neither may change its result for any script.
 */
public final class ShellReader {
  /** The extensions of script files. */
  public static final String SCRIPTS = "sh|bash|[kzc]sh|fish|py|rb|pl|[cm]?js|php|lua|tcl|ps1";

  private static final int DEEPEST = 20;
  private static final char END = '\0';
  private static final Pattern REDIRECTION = Pattern.compile("<<[<-]?|[<>]&|&?>[>|]?|<>?");
  private static final Pattern SEPARATOR = Pattern.compile(";;&?|;&|&&|\\|\\||[;&|)\\n]");

  /** The delimiter is written between {@code from} and {@code to}. */
  private record AwaitedDocument(
      ShellCommand command,
      List<Nested> nested,
      int from,
      int to,
      String delimiter,
      boolean expands,
      boolean indented) {}

  final CharacterMarks marks;
  final List<LiteralDocument> literalDocuments = new ArrayList<>();
  private final String text;
  private final boolean dollarQuotes;
  private final List<AwaitedDocument> awaited = new ArrayList<>();
  private final List<AwaitedDocument> unended = new ArrayList<>();
  private int at;
  private int depth;
  private boolean unclear;

  /**
   * A reader for one text.
   *
   * @param dollarQuotes whether {@code $'} opens a quote with escapes, as in bash but not in dash
   */
  ShellReader(String text, boolean dollarQuotes) {
    this.text = text;
    this.dollarQuotes = dollarQuotes;
    marks = new CharacterMarks(text.length());
  }

  public static List<ShellCommand> commands(String script) {
    return new ShellReader(script, false).until(END);
  }

  /** The tokens of a script; empty if a quote or a bracket is not closed. */
  public static Optional<List<ShellToken>> tokens(String script) {
    ShellReader reader = new ShellReader(script, false);
    List<ShellToken> tokens = reader.allTokens();
    return reader.unclear ? Optional.empty() : Optional.of(tokens);
  }

  private static List<ShellToken> tokens(List<ShellCommand> commands) {
    return commands.stream().flatMap(command -> command.tokens.stream()).toList();
  }

  List<ShellToken> allTokens() {
    return tokens(until(END));
  }

  boolean isUnclear() {
    return unclear;
  }

  Optional<String> openDocument() {
    return Stream.concat(unended.stream(), awaited.stream())
        .map(AwaitedDocument::delimiter)
        .findFirst();
  }

  public static boolean isCode(String file) {
    return file.matches("\\S+\\.(" + SCRIPTS + "|sql)(\\.gz)?");
  }

  private List<ShellCommand> until(char closer) {
    List<ShellCommand> commands = new ArrayList<>(List.of(new ShellCommand()));
    while (at < text.length() && text.charAt(at) != closer) {
      ShellCommand command = commands.getLast();
      int from = at;
      char c = text.charAt(at);
      List<Nested> nested = new ArrayList<>();
      Matcher redirection = REDIRECTION.matcher(text).region(at, text.length());
      Matcher separator = SEPARATOR.matcher(text).region(at, text.length());
      if (c == '#') {
        skipComment();
      } else if (text.startsWith("\\\n", at)) {
        at += 2;
        marks.fill(at - 1, at, Quoting.ESCAPED);
      } else if (opensCase(command) || text.startsWith(";;", at) || text.startsWith(";&", at)) {
        at = separator.lookingAt() ? separator.end() : at;
        skipCasePattern();
        command.tokens.add(new ShellToken(ShellToken.Kind.PATTERN, from, at, nested));
        commands.add(new ShellCommand());
      } else if (redirection.lookingAt()) {
        at = redirection.end();
        redirect(command, nested, redirection.group(), closer);
        command.tokens.add(new ShellToken(ShellToken.Kind.REDIRECTION, from, at, nested));
      } else if (separator.lookingAt()) {
        at = separator.end();
        command.tokens.add(new ShellToken(ShellToken.Kind.SEPARATOR, from, at, nested));
        commands.add(after(command, separator.group()));
      } else if (c == ' ' || c == '\t') {
        at++;
      } else {
        command.words.add(word(command, nested, closer));
        command.tokens.add(new ShellToken(ShellToken.Kind.WORD, from, at, nested));
      }
    }
    unclear |= closer != END && at == text.length();
    at = Math.min(at + 1, text.length());
    return commands;
  }

  private void skipComment() {
    marks.fill(at, next('\n'), Quoting.COMMENT);
    at = next('\n');
  }

  private static boolean opensCase(ShellCommand command) {
    int size = command.words.size();
    return size >= 3
        && command.words.get(size - 3).equals("case")
        && command.words.getLast().equals("in")
        && (size == 3
            || command.words.get(size - 4).matches("if|then|else|elif|while|until|do|!|.*\\{"));
  }

  private void skipCasePattern() {
    while (at < text.length() && !text.substring(at, next('\n')).matches("esac(\\W.*)?")) {
      char c = text.charAt(at);
      if (c == '#') {
        skipComment();
      } else if (" \t\n()|;&<>".indexOf(c) < 0) {
        var _ = word(new ShellCommand(), new ArrayList<>(), END);
      } else {
        at++;
        if (c == ')') {
          return;
        } else if (c == '\n') {
          readHereDocuments();
        }
      }
    }
  }

  /** Begins the command after a separator. */
  private ShellCommand after(ShellCommand command, String separator) {
    ShellCommand following = new ShellCommand();
    if (separator.equals("\n")) {
      readHereDocuments();
    } else if (separator.equals("|") && !command.words.isEmpty()) {
      boolean prints = command.words.getFirst().matches("cat|envsubst");
      boolean downloads = command.words.getFirst().matches("curl|wget");
      command.words.stream()
          .skip(1)
          .filter(word -> prints || isCode(word) || (downloads && word.contains("://")))
          .forEach(following.inputs::add);
      command.inputs.stream().filter(file -> prints || isCode(file)).forEach(following.inputs::add);
    }
    return following;
  }

  private void redirect(ShellCommand command, List<Nested> nested, String operator, char closer) {
    while (text.startsWith(" ", at) || text.startsWith("\t", at)) {
      at++;
    }
    int from = at;
    String target = word(command, nested, closer);
    if (operator.equals("<")) {
      command.inputs.add(target);
    } else if (operator.matches("&?>")) {
      command.outputs.add(target);
    } else if (operator.equals("<<<")) {
      command.hereDocument.append(target);
    } else if (operator.matches("<<-?")) {
      boolean expands = text.substring(from, at).equals(target);
      awaited.add(
          new AwaitedDocument(command, nested, from, at, target, expands, operator.endsWith("-")));
    }
  }

  private void readHereDocuments() {
    List<AwaitedDocument> documents = List.copyOf(awaited);
    awaited.clear();
    for (AwaitedDocument document : documents) {
      int body = at;
      int end = readBody(document);
      int last = text.startsWith("\n", at - 1) ? at - 1 : at;
      marks.fill(body, last, document.expands() ? Quoting.HERE_DOCUMENT : Quoting.LITERAL_DOCUMENT);
      if (!document.expands()) {
        literalDocuments.add(
            new LiteralDocument(document.from(), document.to(), document.delimiter(), body, end));
      }
    }
  }

  /** Moves past the line with the delimiter, and returns where that line begins. */
  private int readBody(AwaitedDocument document) {
    while (at < text.length()) {
      int from = at;
      String line = through('\n');
      if ((document.indented() ? line.replaceFirst("^\t+", "") : line)
          .equals(document.delimiter())) {
        return from;
      }
      if (document.expands()) {
        at = from;
        readSubstitutionsOfLine(document);
      }
      document.command().hereDocument.append(text, from, at);
    }
    unended.add(document);
    return at;
  }

  private void readSubstitutionsOfLine(AwaitedDocument document) {
    while (at < text.length()) {
      if (text.startsWith("${", at)) {
        var _ = word(document.command(), document.nested(), '}', true);
      } else if (!opensSubshell(document.command(), document.nested(), false)) {
        int from = at;
        char c = text.charAt(at);
        at = Math.min(at + (c == '\\' ? 2 : 1), text.length());
        marks.fill(from + 1, at, Quoting.ESCAPED);
        if (c == '\n') {
          return;
        }
      }
    }
  }

  private String word(ShellCommand command, List<Nested> nested, char closer) {
    return word(command, nested, closer, false);
  }

  /** In a here-document, it reads only one variable with its braces. */
  private String word(ShellCommand command, List<Nested> nested, char closer, boolean inDocument) {
    StringBuilder word = new StringBuilder();
    boolean quoted = inDocument;
    boolean bracesQuoted = false;
    int braces = 0;
    while (at < text.length()) {
      int from = at;
      char c = text.charAt(at);
      boolean bare = !quoted && braces == 0;
      if ((bare && (c == closer || " \t\n;&|)<>".indexOf(c) >= 0))
          || (inDocument && braces == 0 && !word.isEmpty())) {
        return word.toString();
      }
      if (opensSubshell(command, braces == 0 ? nested : new ArrayList<>(), bare)) {
        word.append(text, from, at);
        continue;
      }
      at++;
      if (!inDocument && (quoted || c == '"')) {
        marks.fill(from, at, Quoting.DOUBLE_QUOTES);
      }
      if (c == '"') {
        quoted = !quoted;
        marks.removed.set(from);
      } else if (c == '\'' && !quoted && !(braces > 0 && bracesQuoted)) {
        word.append(singleQuoted());
      } else if (dollarQuotes && bare && text.startsWith("$'", from)) {
        word.append(dollarQuoted());
      } else if (c == '\\' && at < text.length()) {
        word.append(escaped(quoted));
      } else {
        if (text.startsWith("${", from)) {
          bracesQuoted = braces++ == 0 ? quoted : bracesQuoted;
        } else if (c == '}' && braces > 0) {
          braces--;
        }
        word.append(c);
      }
    }
    unclear |= (quoted && !inDocument) || braces > 0;
    return word.toString();
  }

  /** Reads on after an opening single quote. */
  private String singleQuoted() {
    int from = at - 1;
    unclear |= text.indexOf('\'', at) < 0;
    String inside = through('\'');
    marks.fill(from, at, Quoting.SINGLE_QUOTES);
    marks.removed.set(from);
    marks.removed.set(from + inside.length() + 1);
    return inside;
  }

  /** Reads on after the dollar sign of {@code $'}, and returns all of it as it is written. */
  private String dollarQuoted() {
    int from = at - 1;
    at++;
    while (at < text.length() && text.charAt(at) != '\'') {
      at += text.charAt(at) == '\\' ? 2 : 1;
    }
    unclear |= at >= text.length();
    at = Math.min(at + 1, text.length());
    marks.fill(from, at, Quoting.DOLLAR_QUOTES);
    return text.substring(from, at);
  }

  /** Reads the character after a backslash. In double quotes, most keep that backslash. */
  private char escaped(boolean quoted) {
    char c = text.charAt(at++);
    marks.fill(at - 1, at, Quoting.ESCAPED);
    if (!quoted || "$`\"\\\n".indexOf(c) >= 0) {
      marks.removed.set(at - 2, c == '\n' ? at : at - 1);
    }
    return c;
  }

  /** Reads the substitution that begins here, if any, or the parentheses outside quotes. */
  private boolean opensSubshell(ShellCommand command, List<Nested> nested, boolean bare) {
    int from = at;
    char c = text.charAt(at);
    if (c != '`' && !text.startsWith("$(", at) && !(bare && c == '(')) {
      return false;
    }
    if (depth == DEEPEST) {
      unclear = true;
      return false;
    }
    at += c == '$' ? 2 : 1;
    List<ShellCommand> inside = subshell(command, c == '`' ? '`' : ')');
    nested.add(new Nested(from, at, tokens(inside)));
    marks.nested.set(from, at);
    if (text.startsWith("((", c == '$' ? from + 1 : from)) {
      marks.fill(from, at, Quoting.ARITHMETIC);
    } else if (c != '(') {
      marks.fill(from, at, Quoting.CODE);
    }
    return true;
  }

  private List<ShellCommand> subshell(ShellCommand command, char closer) {
    boolean arithmeticOrArray = text.startsWith("((", at - 1) || text.startsWith("=(", at - 2);
    int documents = awaited.size();
    depth++;
    List<ShellCommand> inside = until(closer);
    depth--;
    if (!arithmeticOrArray) {
      command.subshells.add(inside);
    } else if (awaited.size() > documents) {
      // There, << is a shift.
      awaited.subList(documents, awaited.size()).clear();
    }
    return inside;
  }

  /** Returns the text before the next such character, and moves past it. */
  private String through(char c) {
    String before = text.substring(at, next(c));
    at = Math.min(at + before.length() + 1, text.length());
    return before;
  }

  private int next(char c) {
    int found = text.indexOf(c, at);
    return found < 0 ? text.length() : found;
  }
}
