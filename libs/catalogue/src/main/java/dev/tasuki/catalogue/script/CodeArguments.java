package dev.tasuki.catalogue.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where a well-known program is told the file that it runs or applies. Each part is a pattern.
 *
 * @param options whose value is such a file
 * @param operand matches the first operand that is such a file
 * @param inline options that give the code itself, after which operands and input are data
 * @param runsInput whether it runs its standard input if it is given no other code
 */
record CodeArguments(
    Pattern programs, String options, String operand, String inline, boolean runsInput) {
  static final String SHELLS = "(ba|da|a|k|z)?sh";
  static final String SHELL_INLINE = "-[a-z]*c[a-z]*";
  private static final String NONE = "(?!)";
  private static final String ANY = "(?s).+";

  /** Options of interpreters whose value is no operand. */
  private static final String WITH_VALUE = "[-+][a-z]*o|-[IWXr]|-cp";

  private static final List<CodeArguments> KNOWN =
      List.of(
          row(SHELLS + "|source|\\.", NONE, ANY, SHELL_INLINE, true),
          row("python[\\d.]*", NONE, ANY, "-[a-zA-Z]?[cm].*", true),
          row(
              "ruby|perl|node|lua|Rscript|groovy|expect|pwsh",
              NONE,
              ANY,
              "-[a-z]*[eE]|-[cp]|--eval|-Command",
              true),
          row("php", "-f", ANY, "-r", true),
          row(
              "java|go|deno|bun|tsx|ts-node|rails|mongo|mongosh",
              "-jar|--file",
              ".*\\.(java|go|[jt]s|rb)",
              "--eval",
              true),
          row(
              "psql|cqlsh|clickhouse-client",
              "-[1AXaeqt]*f|--(queries-)?file",
              NONE,
              "-[1AXaeqt]*c|--command.*",
              true),
          row("mysql|mariadb|sqlite3", "-init", NONE, "-e|--execute.*", true),
          row("redis-cli", "--eval", NONE, "-x", true),
          row("[gm]?awk|sed|jq", "-f|--file|--from-file", NONE, NONE, false),
          row("make", "-[fC]|--(file|directory)", NONE, NONE, false),
          row("uv", NONE, ".*\\.py|\\./.*", NONE, false),
          row("run-parts", NONE, ANY, NONE, false),
          row(
              "kubectl|oc|helm|docker|docker-compose",
              "-[fk]|--(file|filename|kustomize|values|patch-file)",
              NONE,
              "exec|logs|rmi?|ps|inspect|prune",
              false),
          row("ansible-playbook", NONE, ".*\\.ya?ml", NONE, false));

  private static CodeArguments row(
      String programs, String options, String operand, String inline, boolean runsInput) {
    return new CodeArguments(Pattern.compile(programs), options, operand, inline, runsInput);
  }

  static Optional<CodeArguments> of(String program) {
    return KNOWN.stream().filter(row -> row.programs.matcher(program).matches()).findFirst();
  }

  /** The files that a call runs, among its arguments and the files on its standard input. */
  List<String> files(List<String> arguments, List<String> inputs) {
    List<String> files = new ArrayList<>();
    boolean hasCode = false;
    boolean wantsOperand = true;
    String previous = "";
    for (String argument : arguments) {
      String[] pair = argument.split("=", 2);
      if (previous.matches(options)) {
        files.addAll(argument.equals("-") ? inputs : List.of(argument));
      } else if (pair.length == 2 && pair[0].matches(options)) {
        files.add(pair[1]);
      } else if (argument.matches(inline)) {
        hasCode = true;
        if (!runsInput) {
          break;
        }
      } else if (argument.matches("-s?")) {
        wantsOperand = false;
      } else if (wantsOperand
          && !hasCode
          && !argument.matches("[-+].*|\\d")
          && !previous.matches(WITH_VALUE)
          && argument.matches(operand)) {
        files.add(argument);
        break;
      }
      previous = argument;
    }
    return files.isEmpty() && runsInput && !hasCode ? inputs : files;
  }
}
