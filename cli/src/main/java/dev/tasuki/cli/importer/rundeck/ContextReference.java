package dev.tasuki.cli.importer.rundeck;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The three spellings of Rundeck's context variables: {@code ${option.x}} in commands and
 * arguments, {@code @option.x@} in inline scripts, and {@code RD_OPTION_X} in the environment. The
 * last one identifies a variable everywhere in this package.
 */
final class ContextReference {
  private static final String CONTEXTS =
      "option|job|node|data|globals|export|result|file|execution|context";
  private static final String NAME = "(?:[0-9]+:)?(?:unquotedoption|" + CONTEXTS + ")\\.[\\w.:-]+";

  static final Pattern IN_COMMAND = Pattern.compile("\\$\\{(" + NAME + "(?:[@*][^}\\s]*)?)}");
  static final Pattern IN_SCRIPT = Pattern.compile("@(" + NAME + ")@");
  private static final Pattern IN_ENVIRONMENT =
      Pattern.compile("\\bRD_(?:" + CONTEXTS.toUpperCase(Locale.ROOT) + ")_[A-Z0-9_]+\\b");

  private ContextReference() {}

  /**
   * {@code RD_OPTION_LOG_DIR} for {@code option.log-dir}. The value of a certain step or of other
   * nodes, such as {@code data.x*}, is put under {@code context}, so that it is not taken for data
   * of this node.
   */
  static String variable(String name) {
    String plain = name.replaceFirst("^unquoted", "").replace("*", "_all");
    String prefix = name.matches("[0-9]+:.*|.*[@*].*") ? "RD_CONTEXT_" : "RD_";
    return prefix + plain.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9_]", "_");
  }

  static List<String> inEnvironment(String text) {
    return IN_ENVIRONMENT.matcher(text).results().map(MatchResult::group).distinct().toList();
  }

  /** The variables whose values Rundeck pastes into an inline script. */
  static List<String> pasted(String script) {
    return IN_SCRIPT
        .matcher(script)
        .results()
        .map(one -> variable(one.group(1)))
        .distinct()
        .toList();
  }

  /** The variables that a text names in any spelling. */
  static List<String> all(String text) {
    String named = IN_COMMAND.matcher(text).replaceAll(one -> " " + variable(one.group(1)) + " ");
    return inEnvironment(
        IN_SCRIPT.matcher(named).replaceAll(one -> " " + variable(one.group(1)) + " "));
  }
}
