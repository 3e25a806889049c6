package dev.tasuki.runbook.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import java.util.stream.IntStream;

/** Small runbooks around a script. */
final class ScriptRunbooks {
  static final String HEAD =
      """
      runbook: sample
      title: A sample
      category: sample
      owner: "@sre"
      target: cluster
      parameters:
        host: { type: name }
        dir: { type: string }
      """;

  private ScriptRunbooks() {}

  /** A runbook of one reading script, with these inputs beside its runner. */
  static String reading(String inputs) {
    return HEAD
        + "steps:\n  - { id: look, action: script.read, with: { runner: hosts, "
        + inputs
        + " } }\n";
  }

  static FilesChecker.Checked check(String... files) {
    return check(
        IntStream.range(0, files.length)
            .mapToObj(i -> new SourceText(i + ".yaml", files[i]))
            .toList());
  }

  static FilesChecker.Checked check(List<SourceText> files) {
    return FilesChecker.check(List.of(files), StandardCatalogue.get());
  }

  /** Each with its hint. */
  static List<String> errors(FilesChecker.Checked checked) {
    return checked.problems().stream()
        .filter(problem -> problem.severity() == Severity.ERROR)
        .map(problem -> problem.text().then(problem.hintText()).english())
        .toList();
  }

  /** The pinned definition, after it has been stored and read again. */
  static PinnedRunbook pinned(FilesChecker.Checked checked) {
    assertThat(errors(checked)).isEmpty();
    return Json.read(
        Json.write(checked.runbooks().firstEntry().getValue().pin()), PinnedRunbook.class);
  }

  static List<Step.Action> actions(FilesChecker.Checked checked) {
    return Outline.of(pinned(checked).definition()).placedSteps().stream()
        .map(PlacedStep::step)
        .filter(Step.Action.class::isInstance)
        .map(Step.Action.class::cast)
        .toList();
  }

  static List<String> scripts(FilesChecker.Checked checked) {
    return actions(checked).stream()
        .map(step -> WrittenScript.of(step.action(), step.with()).orElseThrow().script())
        .toList();
  }
}
