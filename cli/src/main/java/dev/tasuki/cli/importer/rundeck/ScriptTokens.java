package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.catalogue.shell.Quoting;
import dev.tasuki.catalogue.shell.ShellText;
import dev.tasuki.runbook.draft.DraftText;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the values that Rundeck pastes into a text with reads of environment variables. In a
 * shell, a variable is left as an expression wherever it has to be quoted.
 */
final class ScriptTokens {
  /** A comment or a string of Python. Group 1 is the prefix of a string on one line. */
  private static final Pattern PYTHON_TEXT =
      Pattern.compile(
          "(?s)#[^\\n]*+|'''.*?'''|\"\"\".*?\"\"\""
              + "|(?<!\\w)(\\w{0,2})(\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]++|\\\\.)*+')(?!['\"])");

  private ScriptTokens() {}

  /** In a command or in arguments, Rundeck quotes each value and drops an empty argument. */
  static String inCommand(String command, Predicate<String> mayBeEmpty) {
    ShellText quoting = DraftText.asShell(command);
    return ContextReference.IN_COMMAND
        .matcher(command)
        .replaceAll(found -> {
          String variable = ContextReference.variable(found.group(1));
          boolean bare = quoting.at(found.start()) == Quoting.CODE;
          if (bare && found.group(1).startsWith("unquoted")) {
            return "\\${" + variable + "}";
          }
          return bare && isWord(command, found) && mayBeEmpty.test(variable)
              ? "\\${" + variable + ":+\"\\$" + variable + "\"}"
              : DraftText.of(variable);
        });
  }

  /** A text as one word of a command. Its context variables are still replaced. */
  static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }

  private static boolean isWord(String text, MatchResult found) {
    return (found.start() == 0 || Character.isWhitespace(text.charAt(found.start() - 1)))
        && (found.end() == text.length() || Character.isWhitespace(text.charAt(found.end())));
  }

  /**
   * A value outside of quotes is split into words, as the pasted text was.
   *
   * @param unquoted is told the variable of each such value
   */
  static String inShell(String script, Consumer<String> unquoted) {
    ShellText quoting = DraftText.asShell(script);
    return ContextReference.IN_SCRIPT
        .matcher(script)
        .replaceAll(found -> {
          String variable = ContextReference.variable(found.group(1));
          if (quoting.at(found.start()) != Quoting.CODE) {
            return DraftText.of(variable);
          }
          unquoted.accept(variable);
          return "\\${" + variable + "}";
        });
  }

  /** Masks the credentials of a script, without taking a token for one. */
  static String around(String script, UnaryOperator<String> mask) {
    String marked = ContextReference.IN_SCRIPT.matcher(script).replaceAll(DraftText.of("$1"));
    return mask.apply(marked).replace(DraftText.OPEN, '@').replace(DraftText.CLOSE, '@');
  }

  /** Only tokens in plain strings on one line are replaced. */
  static String inPython(String script) {
    return PYTHON_TEXT
        .matcher(script)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                "".equals(found.group(1)) ? pythonString(found.group()) : found.group()));
  }

  private static String pythonString(String string) {
    String quote = string.substring(0, 1);
    String joined =
        ContextReference.IN_SCRIPT
            .matcher(string)
            .replaceAll(found ->
                "%s + __import__(\"os\").environ[\"%s\"] + %s"
                    .formatted(quote, ContextReference.variable(found.group(1)), quote));
    return joined.equals(string)
        ? string
        : "(" + joined.replaceAll("^(''|\"\") \\+ | \\+ (''|\"\")$", "") + ")";
  }
}
