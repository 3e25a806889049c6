package dev.tasuki.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.testrunner.result.CaseResult;
import dev.tasuki.values.problem.Severity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The key {@code for} of a gate, as an author tests it. */
final class TimedChangeTest {
  private static final String RUNBOOK =
      """
      runbook: r
      title: R
      category: node
      owner: "@sre"
      target: cluster
      max-duration: 10m
      parameters:
        time: { type: duration, default: 2h }
      steps:
        - { id: before, action: kubernetes.cordon, with: { node: n0 } }
        - id: scale
          title: Add pods
          gate: { ask: Scale up?, for: "${params.time}", up-to: 3h }
          kubernetes.scale: { kind: Deployment, namespace: shop, name: api, replicas: 8 }
          undo:
            - id: back
              kubernetes.scale: { kind: Deployment, namespace: shop, name: api, replicas: "${steps.scale.previous.orValue(2)}" }
        - id: ready
          kubernetes.rollout-status: { kind: Deployment, namespace: shop, name: api }
          until: result.done
          within: 10m
      """;
  private static final String APPROVE = "{ at: scale, by: hanako, approve: true }";
  private static final String RESTORED =
      "undone: [scale], inputs: { scale/undo/back: { replicas: 3 } }";

  @TempDir Path folder;

  private CaseResult play(boolean ready, String responders, String rest) {
    return play(RUNBOOK, ready, responders, rest);
  }

  private CaseResult play(String runbook, boolean ready, String responders, String rest) {
    String test =
        "test: r\ncases: [{ name: it, answers: { scale: { changed: true, previous: 3 }, scale/undo/back: { changed: true }, before: { changed: true }, ready: { done: %s } }, responders: [%s], %s }]\n"
            .formatted(ready, responders, rest);
    RunbookTestFile file =
        new WrittenFiles(folder).with("r.yaml", runbook).with("r.test.yaml", test).test();
    assertThat(file.problems()).filteredOn(it -> it.severity() == Severity.ERROR).isEmpty();
    return RunbookTestRunner.play(file.runbook().orElseThrow(), file.cases(List.of()).getFirst());
  }

  private RunView passing(boolean ready, String responders, String expect) {
    CaseResult result = play(ready, APPROVE + responders, "expect: { %s }".formatted(expect));
    assertThat(result.findings()).isEmpty();
    return result.view().orElseThrow();
  }

  private static long minutes(RunView run) {
    return Duration.between(run.start().at(), run.progress().ended().orElseThrow())
        .plusSeconds(2)
        .toMinutes();
  }

  @Test
  void onlyTheChangesUnderTheGateAreUndoneLongAfterTheApprovalHasLapsed() {
    RunView end = passing(true, "", "outcome: done, asked: [scale], " + RESTORED);
    assertThat(minutes(end)).isEqualTo(120);
    assertThat(end.shownState()).isEqualTo("done");
    assertThat(end.result().english())
        .isEqualTo("The time is up. Restored the state before: Add pods.");
  }

  @Test
  void aHeldVerificationDoesNotKeepTheChange() {
    RunView end = passing(false, ", { at: ready, silent: true }", "outcome: done, " + RESTORED);
    assertThat(minutes(end)).isEqualTo(120);
    assertThat(end.shownState()).isEqualTo(RunState.INCOMPLETE);
    assertThat(end.result().english()).contains("Add pods", "were stopped");
  }

  @Test
  void aSkippedVerificationLeavesTheTimeAsItIs() {
    assertThat(
            minutes(
                passing(
                    false,
                    ", { at: ready, by: taro, choose: skip }",
                    "outcome: done, " + RESTORED)))
        .isEqualTo(120);
  }

  @Test
  void aPauseDelaysTheWayBack() {
    RunView end =
        passing(
            false,
            ", { at: ready, by: taro, pause: 3h }, { at: ready, silent: true }",
            "outcome: done, " + RESTORED);
    assertThat(minutes(end)).isEqualTo(190);
  }

  @Test
  void extensionsAddUpToTheBound() {
    String extend = ", { at: scale, by: taro, after: 5m, choose: extend%s }";
    assertThat(minutes(passing(true, extend.formatted(", for: 20m"), "outcome: done, " + RESTORED)))
        .isEqualTo(140);
    assertThat(
            minutes(
                passing(
                    true,
                    extend.formatted(", for: 20m") + extend.formatted(""),
                    "outcome: done, " + RESTORED)))
        .isEqualTo(180);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { at: scale, by: taro, choose: extend, for: 61m } | the approval allows 1h more
          { at: scale, by: taro, choose: extend }, { at: scale, by: taro, choose: extend } | allows no time beyond
          """)
  void anExtensionBeyondTheBoundIsRefused(String responders, String refusal) {
    assertThat(
            play(true, APPROVE + ", " + responders, "expect: { outcome: done }")
                .findings()
                .toString())
        .contains(refusal);
  }

  @Test
  void aResponderEndsItEarly() {
    RunView end =
        passing(
            true,
            ", { at: scale, by: taro, after: 30m, choose: end-now, reason: sold out }",
            "outcome: done, " + RESTORED);
    assertThat(minutes(end)).isEqualTo(30);
    assertThat(end.result().english())
        .startsWith("taro ended the change early (sold out). Restored");
  }

  @Test
  void anUndoThatCannotBeComparedRunsForTheReasonThatTheGateGives() {
    String runbook =
        RUNBOOK
            .replace("up-to: 3h", "unchecked: Nobody else uses it.")
            .replace("- id: back\n", "- id: back\n        target: prod-a\n");

    CaseResult result =
        play(runbook, true, APPROVE, "expect: { outcome: done, %s }".formatted(RESTORED));

    assertThat(result.findings()).isEmpty();
  }

  @Test
  void aTimeAboveTheBoundAsksNobodyToApprove() {
    CaseResult result =
        play(
            true,
            "{ at: scale, by: taro, choose: abort }",
            "params: { time: 4h }, expect: { outcome: aborted, asked: [], ran: [before] }");
    assertThat(result.findings()).isEmpty();
  }
}
