package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.testing.SamplePreview;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.SourceText;
import java.util.Map;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

/** What the views of a run have of its previews and of the text of its gates. */
final class ShownPreviewsTest {
  private static final String RUNBOOK =
      """
      runbook: sample
      title: A sample
      category: sample
      owner: "@sre"
      target: cluster
      lock: hosts
      steps:
        - { id: plan, action: script.preview, with: { runner: a, script: date } }
        - id: apply
          gate: |
            Apply?
              Read it first.
          action: script.run
          with: { runner: a, script: date, preview: "${steps.plan}" }
          undo: { none: It stays. }
      """;

  private static PinnedRunbook pinned() {
    var checked = RunbookChecker.check(new SourceText("a.yaml", RUNBOOK), StandardCatalogue.get());
    assertThat(checked.problems()).isEmpty();
    return checked.runbook().orElseThrow().pin();
  }

  private static World previewing(PinnedRunbook runbook, Mode mode) {
    ActionAnswer answer = new ActionAnswer(SamplePreview.destroying("db.orders"), false);
    return new World(runbook, mode)
        .reports("script.preview", new ExecutionReport.Succeeded(answer));
  }

  @Test
  void aDryRunHasTheResultOfItsPreview() {
    RunView view = previewing(pinned(), Mode.DRY_RUN).go().view();
    assertThat(view.results().previews())
        .singleElement()
        .satisfies(it -> assertThat(it.preview().losses()).containsExactly("db.orders"));
    assertThat(view.steps().getFirst().detail())
        .isEqualTo("destroys or replaces db.orders; 1 to add, 0 to change, 1 to destroy");
  }

  @Test
  void theTextOfAGateKeepsItsLinesInTheRequestAndUnderTodaysRulesOnly() {
    RunView view = previewing(pinned(), Mode.EXECUTE).go().view();
    assertThat(view.open().approvals().getFirst().ask()).isEqualTo("Apply?\n  Read it first.");
    assertThat(view.progress().now()).contains("Apply?   Read it first.");
    assertThat(previewing(pinned(), Mode.EXECUTE).goBy(10).view().open().approvals())
        .singleElement()
        .satisfies(it -> assertThat(it.ask()).isEqualTo("Apply?   Read it first."));
  }

  @Test
  void anotherPreviewThanTheApprovedOneIsToldInOneSentence() {
    assertThat(differenceTo(SamplePreview.with(Map.of())))
        .isEqualTo(
            "The preview of apply has changed from \"destroys or replaces db.orders; 1 to add, 0 to change, 1 to destroy\" to \"1 to add, 0 to change, 0 to destroy\".");
    SortedMap<String, Object> alike = SamplePreview.destroying("db.orders");
    alike.put("text", "+ queue");
    assertThat(differenceTo(alike))
        .startsWith("The preview of apply has the same counts as before");
  }

  private static String differenceTo(SortedMap<String, Object> next) {
    World world =
        previewing(pinned(), Mode.EXECUTE)
            .reports("script.preview", new ExecutionReport.Succeeded(new ActionAnswer(next, false)))
            .reports("script.run", new ExecutionReport.Failed(Text.literal("exit 3")))
            .go()
            .approve(World.HANAKO)
            .askedAt("apply", 2);
    return world.view().open().approvals().getFirst().differenceTexts().getLast().english();
  }
}
