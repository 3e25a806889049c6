package dev.tasuki.catalogue.script;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a shell script into its simple commands. It accepts any text, and expands nothing. */
final class SimpleCommands {
  /** The extensions of script files. */
  static final String SCRIPTS = "sh|bash|[kzc]sh|fish|py|rb|pl|[cm]?js|php|lua|tcl|ps1";

  private static final int DEEPEST = 20;
  private static final char END = '\0';
  private static final Pattern REDIRECTION = Pattern.compile("<<[<-]?|[<>]&|>[>|]?|<");

  /** A command whose words have lost their quotes. A substitution stays in its word as written. */
  static final class Simple {
    final List<String> words = new ArrayList<>();

    /** The files on its standard input, also those that come through a pipeline. */
    final List<String> inputs = new ArrayList<>();

    final List<String> outputs = new ArrayList<>();
    final StringBuilder hereDocument = new StringBuilder();

    /** The commands of its subshells and substitutions, a list for each. */
    final List<List<Simple>> subshells = new ArrayList<>();
  }

  private record AwaitedDocument(Simple command, String delimiter, boolean expands) {}

  private final String text;
  private final List<AwaitedDocument> awaited = new ArrayList<>();
  private int at;
  private int depth;

  private SimpleCommands(String text) {
    this.text = text;
  }

  static List<Simple> of(String script) {
    return new SimpleCommands(script).until(END);
  }

  static boolean isCode(String file) {
    return file.matches("\\S+\\.(" + SCRIPTS + "|sql)(\\.gz)?");
  }

  private List<Simple> until(char closer) {
    List<Simple> commands = new ArrayList<>(List.of(new Simple()));
    while (at < text.length() && text.charAt(at) != closer) {
      Simple command = commands.getLast();
      char c = text.charAt(at);
      Matcher redirection = REDIRECTION.matcher(text).region(at, text.length());
      if (c == '#') {
        at = next('\n');
      } else if (text.startsWith("\\\n", at)) {
        at += 2;
      } else if (text.startsWith(";;", at) || opensCase(command)) {
        skipCasePattern();
        commands.add(new Simple());
      } else if (";&|)\n".indexOf(c) >= 0) {
        commands.add(after(command));
      } else if (Character.isWhitespace(c)) {
        at++;
      } else if (redirection.lookingAt()) {
        at = redirection.end();
        redirect(command, redirection.group(), closer);
      } else {
        command.words.add(word(command, closer));
      }
    }
    at = Math.min(at + 1, text.length());
    return commands;
  }

  private static boolean opensCase(Simple command) {
    int size = command.words.size();
    return size >= 3
        && command.words.get(size - 3).equals("case")
        && command.words.getLast().equals("in");
  }

  private void skipCasePattern() {
    int last = text.indexOf("esac", at);
    at = Math.min(next(')') + 1, last < 0 ? text.length() : last);
  }

  /** Reads the separator after a command, and begins the next command. */
  private Simple after(Simple command) {
    Simple following = new Simple();
    char separator = text.charAt(at++);
    if (separator == '\n') {
      readHereDocuments();
    } else if (separator == '|' && !command.words.isEmpty()) {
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

  private void redirect(Simple command, String operator, char closer) {
    while (text.startsWith(" ", at)) {
      at++;
    }
    int from = at;
    String target = word(command, closer);
    if (operator.equals("<")) {
      command.inputs.add(target);
    } else if (operator.equals(">")) {
      command.outputs.add(target);
    } else if (operator.equals("<<<")) {
      command.hereDocument.append(target);
    } else if (operator.matches("<<-?")) {
      awaited.add(new AwaitedDocument(command, target, text.startsWith(target, from)));
    }
  }

  private void readHereDocuments() {
    for (AwaitedDocument document : awaited) {
      while (at < text.length()) {
        String line = through('\n');
        if (line.strip().equals(document.delimiter())) {
          break;
        }
        document.command().hereDocument.append(line).append('\n');
        if (document.expands() && depth < DEEPEST) {
          var _ = new SimpleCommands('"' + line.replace("\"", "")).word(document.command(), END);
        }
      }
    }
    awaited.clear();
  }

  private String word(Simple command, char closer) {
    StringBuilder word = new StringBuilder();
    boolean quoted = false;
    while (at < text.length()) {
      int from = at;
      char c = text.charAt(at);
      if (!quoted && (c == closer || Character.isWhitespace(c) || ";&|)<>".indexOf(c) >= 0)) {
        break;
      }
      at++;
      if (c == '"') {
        quoted = !quoted;
      } else if (c == '\'' && !quoted) {
        word.append(through('\''));
      } else if (c == '\\' && at < text.length()) {
        word.append(text.charAt(at++));
      } else if (depth < DEEPEST
          && (c == '`' || (c == '(' && (!quoted || text.startsWith("$", from - 1))))) {
        subshell(command, c == '`' ? '`' : ')');
        word.append(text, from, at);
      } else {
        word.append(c);
      }
    }
    return word.toString();
  }

  private void subshell(Simple command, char closer) {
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
