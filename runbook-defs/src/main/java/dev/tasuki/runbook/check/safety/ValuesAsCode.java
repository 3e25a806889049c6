package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.shell.Quoting;
import dev.tasuki.catalogue.shell.ShellCommand;
import dev.tasuki.catalogue.shell.ShellReader;
import dev.tasuki.catalogue.shell.ShellText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds a value that a shell would plainly read as code. Each value that matters stands in the text
 * as a {@link #mark}, which passes through the shell's quotes. A disguised use is not found.
 */
final class ValuesAsCode {
  static final String SHELL = "(?:\\S*/)?(?:ba|da|a|k|z)?sh";

  private static final int DEEPEST = 5;
  private static final Pattern NO_STAND_INS = Pattern.compile("(?!)");
  private static final Pattern MARK = Pattern.compile("\uE000(\\w+)\uE001");
  private static final Pattern VARIABLE =
      Pattern.compile("\\$(?:(\\w+)|\\{(\\w+)(?::?[-=?][^{}]*)?})");
  private static final Pattern COPY = Pattern.compile("(\\w+)=\"?\\$\\{?(\\w+)}?\"?(?![^\\s;])");

  /** The output of a substitution is not the value, even if its command gets that. */
  private static final Pattern SUBSTITUTION = Pattern.compile("(?s)\\$\\(.*\\)|`.*`");

  private static final Pattern BEFORE_PROGRAM =
      Pattern.compile("(?s)if|then|elif|else|while|until|do|[!{]|time|sudo|env|exec|nohup|\\w+=.*");
  private static final Pattern PIPED =
      Pattern.compile(
          "\\b(?:echo|printf)\\h([^|;&\\n]*)\\|\\s*(?:sudo\\h+)?"
              + SHELL
              + "(?:\\h+-[a-bd-z]+)*\\h*(?:$|[\\n;&|)>])");
  private static final Pattern SSH =
      Pattern.compile(
          "ssh(?: -[BbcDEeFIiJLlmOopQRSWw] \\S++| -\\S++)*+ \\S++ (?:-- )?(\uE000\\w+\uE001)");

  /** The variables of the environment, each with the name of the value that it holds. */
  private final Map<String, String> variables;

  private final int depth;

  ValuesAsCode(Map<String, String> variables) {
    this(variables, 0);
  }

  private ValuesAsCode(Map<String, String> variables, int depth) {
    this.variables = new HashMap<>(variables);
    this.depth = depth;
  }

  static String mark(String name) {
    return "\uE000" + name + "\uE001";
  }

  /** The name of the first value that the script runs. */
  Optional<String> inScript(String script) {
    // A script that compares a variable with patterns, or sets it anew, may have made it safe.
    variables
        .keySet()
        .removeIf(name ->
            Pattern.compile(
                    "\\bcase\\h+\"?\\$\\{?%1$s\\b|\\$\\{?%1$s}?\"?\\h+=~|(?m:^)\\h*%1$s=\"?\\$\\("
                        .formatted(Pattern.quote(name)))
                .matcher(script)
                .find());
    for (MatchResult copy : COPY.matcher(script).results().toList()) {
      Optional.ofNullable(variables.get(copy.group(2)))
          .ifPresent(value -> variables.put(copy.group(1), value));
    }
    String marked = marked(script);
    return piped(marked).or(() -> inCommands(ShellReader.commands(marked)));
  }

  private String marked(String script) {
    ShellText quoting = new ShellText(script, NO_STAND_INS);
    return VARIABLE
        .matcher(script)
        .replaceAll(found -> {
          String value = variables.get(found.group(found.group(1) == null ? 2 : 1));
          Quoting place = quoting.at(found.start());
          return value != null && place.expands()
              ? mark(value)
              : Matcher.quoteReplacement(found.group());
        });
  }

  private static Optional<String> piped(String marked) {
    return PIPED
        .matcher(new ShellText(marked, NO_STAND_INS).code())
        .results()
        .map(pipe -> marked.substring(pipe.start(1), pipe.end(1)))
        .filter(printed -> !printed.contains("%q"))
        .flatMap(printed -> heldBy(printed).stream())
        .findFirst();
  }

  private Optional<String> inCommands(List<ShellCommand> commands) {
    return commands.stream()
        .flatMap(command ->
            Stream.concat(
                inCommand(command).stream(),
                command.subshells().stream().flatMap(inner -> inCommands(inner).stream())))
        .findFirst();
  }

  private Optional<String> inCommand(ShellCommand command) {
    List<String> words =
        command.words().stream().dropWhile(BEFORE_PROGRAM.asMatchPredicate()).toList();
    if (words.isEmpty() || words.getFirst().matches("echo|printf|logger")) {
      return Optional.empty();
    }
    String line = String.join(" ", words);
    Matcher remote = SSH.matcher(line);
    if (MARK.matcher(words.getFirst()).matches()) {
      return heldBy(words.getFirst());
    } else if (words.getFirst().equals("eval")) {
      return inCode(line.substring("eval".length()));
    } else if (remote.lookingAt()) {
      return heldBy(remote.group(1));
    } else if (line.matches(SHELL + "(?: -[a-bd-z]+)*")) {
      return inCode(command.hereDocument());
    }
    return inArguments(words);
  }

  /** The same for the words of one command, in which a shell may stand anywhere. */
  Optional<String> inArguments(List<String> words) {
    boolean ofShell = false;
    boolean ofSu = false;
    for (int at = 0; at + 1 < words.size(); at++) {
      String word = words.get(at);
      if ((ofShell || ofSu) && word.matches("-[a-z]*c[a-z]*")) {
        return inCode(words.get(at + 1));
      }
      ofShell = word.matches(SHELL) || (ofShell && word.matches("-.*|pipefail"));
      ofSu |= word.equals("su");
    }
    return Optional.empty();
  }

  /** A second shell gets the environment too. */
  private Optional<String> inCode(String code) {
    return heldBy(code)
        .or(() ->
            depth == DEEPEST
                ? Optional.empty()
                : new ValuesAsCode(variables, depth + 1)
                    .inScript(MARK.matcher(code).replaceAll("")));
  }

  private static Optional<String> heldBy(String code) {
    return MARK.matcher(SUBSTITUTION.matcher(code).replaceAll(""))
        .results()
        .map(found -> found.group(1))
        .findFirst();
  }
}
