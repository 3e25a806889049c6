package dev.tasuki.catalogue.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a shell script into its simple commands. It accepts any text, and expands nothing. */
final class SimpleCommands {
  /** The extensions of script files. */
  static final String SCRIPTS = "sh|bash|[kzc]sh|fish|py|rb|pl|[cm]?js|php|lua|tcl|ps1";

  private static final int DEEPEST = 20;
  private static final char END = '\0';
  private static final Pattern REDIRECTION = Pattern.compile("<<[<-]?|[<>]&|&?>[>|]?|<>?");
  private static final Pattern SEPARATOR = Pattern.compile(";;&?|;&|&&|\\|\\||[;&|)\\n]");

  /** A command whose words have lost their quotes. A substitution stays in its word as written. */
  static final class Simple {
    final List<String> words = new ArrayList<>();

    /** The files on its standard input, also those that come through a pipeline. */
    final List<String> inputs = new ArrayList<>();

    final List<String> outputs = new ArrayList<>();
    final StringBuilder hereDocument = new StringBuilder();

    /** The commands of its subshells and substitutions, a list for each. */
    final List<List<Simple>> subshells = new ArrayList<>();

    /** Its words and redirections, and the separator after it. */
    private final List<Token> tokens = new ArrayList<>();
  }

  /**
   * A piece of the script as it is written.
   *
   * @param nested its parentheses and backquotes, or those of its here-document. What is only a
   *     variable's default is left out.
   */
  record Token(Kind kind, int from, int to, List<Nested> nested) {
    enum Kind {
      WORD,
      REDIRECTION,
      SEPARATOR,
      /** The patterns of an arm of {@code case}, with the end of the arm before it. */
      PATTERN
    }
  }

  /** A subshell, or a substitution from its dollar sign on. */
  record Nested(int from, int to, List<Token> tokens) {}

  private record AwaitedDocument(
      Simple command, List<Nested> nested, String delimiter, boolean expands, boolean indented) {}

  private final String text;
  private final List<AwaitedDocument> awaited = new ArrayList<>();
  private int at;
  private int depth;
  private boolean unclear;

  private SimpleCommands(String text) {
    this.text = text;
  }

  static List<Simple> of(String script) {
    return new SimpleCommands(script).until(END);
  }

  /** The tokens of a script; empty if a quote or a bracket is not closed. */
  static Optional<List<Token>> tokens(String script) {
    SimpleCommands reader = new SimpleCommands(script);
    List<Simple> commands = reader.until(END);
    return reader.unclear ? Optional.empty() : Optional.of(tokens(commands));
  }

  private static List<Token> tokens(List<Simple> commands) {
    return commands.stream().flatMap(command -> command.tokens.stream()).toList();
  }

  static boolean isCode(String file) {
    return file.matches("\\S+\\.(" + SCRIPTS + "|sql)(\\.gz)?");
  }

  private List<Simple> until(char closer) {
    List<Simple> commands = new ArrayList<>(List.of(new Simple()));
    while (at < text.length() && text.charAt(at) != closer) {
      Simple command = commands.getLast();
      int from = at;
      char c = text.charAt(at);
      List<Nested> nested = new ArrayList<>();
      Matcher redirection = REDIRECTION.matcher(text).region(at, text.length());
      Matcher separator = SEPARATOR.matcher(text).region(at, text.length());
      if (c == '#') {
        at = next('\n');
      } else if (text.startsWith("\\\n", at)) {
        at += 2;
      } else if (opensCase(command) || text.startsWith(";;", at) || text.startsWith(";&", at)) {
        at = separator.lookingAt() ? separator.end() : at;
        skipCasePattern();
        command.tokens.add(new Token(Token.Kind.PATTERN, from, at, nested));
        commands.add(new Simple());
      } else if (redirection.lookingAt()) {
        at = redirection.end();
        redirect(command, nested, redirection.group(), closer);
        command.tokens.add(new Token(Token.Kind.REDIRECTION, from, at, nested));
      } else if (separator.lookingAt()) {
        at = separator.end();
        command.tokens.add(new Token(Token.Kind.SEPARATOR, from, at, nested));
        commands.add(after(command, separator.group()));
      } else if (c == ' ' || c == '\t') {
        at++;
      } else {
        command.words.add(word(command, nested, closer));
        command.tokens.add(new Token(Token.Kind.WORD, from, at, nested));
      }
    }
    unclear |= closer != END && at == text.length();
    at = Math.min(at + 1, text.length());
    return commands;
  }

  private static boolean opensCase(Simple command) {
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
        at = next('\n');
      } else if (" \t\n()|;&<>".indexOf(c) < 0) {
        var _ = word(new Simple(), new ArrayList<>(), END);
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
  private Simple after(Simple command, String separator) {
    Simple following = new Simple();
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

  private void redirect(Simple command, List<Nested> nested, String operator, char closer) {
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
      awaited.add(new AwaitedDocument(command, nested, target, expands, operator.endsWith("-")));
    }
  }

  private void readHereDocuments() {
    List<AwaitedDocument> documents = List.copyOf(awaited);
    awaited.clear();
    for (AwaitedDocument document : documents) {
      while (at < text.length()) {
        int from = at;
        String line = through('\n');
        if ((document.indented() ? line.replaceFirst("^\t+", "") : line)
            .equals(document.delimiter())) {
          break;
        }
        if (document.expands()) {
          at = from;
          readSubstitutionsOfLine(document);
        }
        document.command().hereDocument.append(text, from, at);
      }
    }
  }

  private void readSubstitutionsOfLine(AwaitedDocument document) {
    while (at < text.length()) {
      if (text.startsWith("${", at)) {
        var _ = word(document.command(), document.nested(), '}', true);
      } else if (!opensSubshell(document.command(), document.nested(), false)) {
        char c = text.charAt(at);
        at = Math.min(at + (c == '\\' ? 2 : 1), text.length());
        if (c == '\n') {
          return;
        }
      }
    }
  }

  private String word(Simple command, List<Nested> nested, char closer) {
    return word(command, nested, closer, false);
  }

  /** In a here-document, it reads only one variable with its braces. */
  private String word(Simple command, List<Nested> nested, char closer, boolean inDocument) {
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
      if (c == '"') {
        quoted = !quoted;
      } else if (c == '\'' && !quoted && !(braces > 0 && bracesQuoted)) {
        unclear |= text.indexOf('\'', at) < 0;
        word.append(through('\''));
      } else if (c == '\\' && at < text.length()) {
        word.append(text.charAt(at++));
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

  /** Reads the substitution that begins here, if any, or the parentheses outside quotes. */
  private boolean opensSubshell(Simple command, List<Nested> nested, boolean bare) {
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
    List<Simple> inside = subshell(command, c == '`' ? '`' : ')');
    nested.add(new Nested(from, at, tokens(inside)));
    return true;
  }

  private List<Simple> subshell(Simple command, char closer) {
    boolean arithmeticOrArray = text.startsWith("((", at - 1) || text.startsWith("=(", at - 2);
    int documents = awaited.size();
    depth++;
    List<Simple> inside = until(closer);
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
