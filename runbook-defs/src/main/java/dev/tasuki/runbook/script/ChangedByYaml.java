package dev.tasuki.runbook.script;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import dev.tasuki.values.yaml.YamlNode.Style;
import java.util.Optional;

/** Finds a script that YAML reads otherwise than its author has typed it. */
final class ChangedByYaml {
  private ChangedByYaml() {}

  static Optional<Problem> problem(Scalar script) {
    Optional<String> key = Optional.empty();
    if (isJoined(script)) {
      key = Optional.of("script-step.yaml.joined");
    } else if (isCut(script)) {
      key = Optional.of("script-step.yaml.cut");
    }
    return key.map(it ->
        Problem.error(RunbookError.YAML_SYNTAX, script.place(), Text.of(it))
            .withHint(Text.of("script-step.yaml.hint")));
  }

  /** Between double quotes, a backslash at the end of a line asks for the joining. */
  private static boolean isJoined(Scalar script) {
    String source = script.layout().source();
    long typed =
        source
            .lines()
            .skip(script.style() == Style.BLOCK ? 1 : 0)
            .filter(line -> !line.isBlank() && !line.strip().matches("['\"]"))
            .filter(line -> !(source.startsWith("\"") && line.endsWith("\\")))
            .count();
    return typed > 1 && typed > script.text().lines().filter(line -> !line.isBlank()).count();
  }

  /** Outside quotes, the interpreter would have taken the rest for a comment too. */
  private static boolean isCut(Scalar script) {
    return script.style() == Style.PLAIN
        && script.layout().restOfLine().strip().startsWith("#")
        && script
            .text()
            .replaceAll("\\\\.|\"(\\\\.|[^\"\\\\])*+\"|'[^']*+'", "")
            .matches("(?s).*['\"].*");
  }
}
