package dev.tasuki.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.ChangeTry;
import dev.tasuki.testrunner.result.CaseResult;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Severity;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A change that has failed, and a loop that has not covered its list, do not pass as a success. */
final class HonestResultsTest {
  private static final String HEAD =
      "runbook: r\ntitle: R\ncategory: node\nowner: '@sre'\ntarget: cluster\nlock: all\n";
  private static final String SAFE = "undo: { none: It stays. }, verify: { none: It is a test. }";
  private static final String COMMAND =
      "action: aws.ssm.run-command, with: { document: Patch, instanceIds: [i-1, i-2] }, " + SAFE;
  private static final String FAILED =
      "{ ok: false, commandId: c7, instances: [{ instanceId: i-1, status: Success }, { instanceId: i-2, status: Failed, exitCode: 3 }] }";
  private static final String APPROVE = "{ at: first, by: hanako, approve: true }";
  private static final String UNDO = "{ at: first, by: hanako, choose: undo, reason: x }";
  private static final String CORDON =
      "steps: [{ id: cordon, action: kubernetes.cordon, with: { node: '${node}' } }]";

  @TempDir Path folder;

  private RunView play(String steps, String given) {
    RunbookTestFile file =
        new WrittenFiles(folder)
            .with("r.yaml", HEAD + "steps: [" + steps + "]\n")
            .with("r.test.yaml", "test: r\ncases: [{ name: it, " + given + " }]\n")
            .test();
    assertThat(file.problems()).filteredOn(it -> it.severity() == Severity.ERROR).isEmpty();
    CaseResult result =
        RunbookTestRunner.play(file.runbook().orElseThrow(), file.cases(List.of()).getFirst());
    assertThat(result.findings()).isEmpty();
    return result.view().orElseThrow();
  }

  private static String note(String text) {
    return ", { id: note, action: people.notify, with: { to: [hanako], text: '%s' } }"
        .formatted(text);
  }

  private RunView failing(String keys, String after, String answer, String message) {
    return play(
        "{ id: first, gate: Go, on-failure: undo, %s }%s".formatted(keys, after),
        "answers: { first: %s }, responders: [%s], expect: { outcome: failed, message: '%s' }"
            .formatted(answer, APPROVE, message));
  }

  @Test
  void theStepIsHeldBeforeTheNextChangeAndARetryMakesItAgain() {
    RunView end =
        play(
            "{ id: first, gate: Go, " + COMMAND + " }" + note("${steps.first.commandId}"),
            "answers: { first: [%s, { commandId: c8 }] }, responders: [%s, { at: first, by: hanako, choose: retry }], expect: { outcome: done, inputs: { note: { text: c8 } } }"
                .formatted(FAILED, APPROVE));

    assertThat(end.changes().getFirst().tries())
        .extracting(ChangeTry::outcome)
        .hasSize(2)
        .startsWith(ChangeTry.FAILED);
  }

  @Test
  void theFailureNamesTheInstancesThatFailed() {
    assertThat(failing(COMMAND, "", FAILED, "TSK435").result().english())
        .contains("ok: false; instances: exitCode=3 instanceId=i-2 status=Failed; commandId: c7")
        .doesNotContain("i-1 status");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "keep: { id: result.commandId }",
        "keep: { good: result.ok }",
        "keep: { third: 'result.instances[2].output' }",
        "evidence: The command",
        "evidence: The command, keep: { id: result.commandId }",
        "finally: [{ id: say, action: people.notify, with: { to: [hanako], text: 'It is ${steps.first.ok.orValue(true)}' } }]"
      })
  void neitherKeepingNorStoringNorACleanupDealsWithIt(String keys) {
    RunView end = failing(COMMAND + ", " + keys, "", FAILED, "TSK435");

    assertThat(end.results().evidence()).hasSize(keys.startsWith("evidence") ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          title: A | , { id: see, set: { a: steps.first.ok } }
          title: B | , { id: see, when: '!steps.first.ok', wait: 1s }
          title: C | , { id: all, set: { all: steps.first } }, { id: see, when: vars.all.ok, wait: 1s }
          keep: { good: result.ok } | , { id: see, when: steps.first.good, wait: 1s }
          when: run.reason != 'x' | , { id: see, when: steps.first.ok.orValue(true), wait: 1s }
          """)
  void aRunbookThatReadsTheFieldDealsWithIt(String keys, String reader) {
    play(
        "{ id: first, gate: Go, %s, %s }%s".formatted(COMMAND, keys, reader),
        "answers: { first: %s }, responders: [%s], expect: { outcome: done, states: { first: done } }"
            .formatted(FAILED, APPROVE));
  }

  @Test
  void theSameFieldOfAnotherStepDoesNotCount() {
    failing(
        COMMAND,
        ", { id: up, action: tcp.probe, with: { host: app, port: 80 } }, { assert: steps.up.ok && steps.first.commandId != '', message: Down. }",
        FAILED,
        "TSK435");
  }

  @Test
  void theFieldCanBeReadFromTheResultOfALoop() {
    play(
        "{ id: first, gate: Go, foreach: { in: [a], as: it }, steps: [{ id: one, %s }] }, { id: see, when: 'steps.first.all(it, it.steps.one.value().ok)', wait: 1s }"
            .formatted(COMMAND),
        "answers: { one: %s }, responders: [%s], expect: { outcome: done, states: { see: skipped } }"
            .formatted(FAILED, APPROVE));
  }

  @Test
  void aFailedStepKeepsItsOutputsForLaterStepsAndTheResultIsIncomplete() {
    RunView end =
        play(
            "{ id: first, action: aws.ssm.run-automation, with: { document: AWSSupport-CollectEKSInstanceLogs }, on-failure: continue }"
                + note("${state.first}: ${steps.first.failure.orValue(\"\")}"),
            "answers: { first: { ok: false, failure: No agent } }, expect: { outcome: done, inputs: { note: { text: 'failed: No agent' } } }");

    assertThat(end.results().caveat()).contains(RunState.INCOMPLETE);
  }

  @Test
  void anUndoThatReportsAFailureIsAFailedRollback() {
    play(
        "{ id: first, gate: Go, action: kubernetes.cordon, with: { node: n1 }, undo: [{ id: back, action: aws.ssm.run-command, with: { document: Back, instanceIds: [i-1] } }] }, { id: end, finish: { outcome: failed, message: It failed. } }",
        "answers: { first/undo/back: { ok: false } }, responders: [%s, { at: first/undo/back, by: hanako, choose: abort, leave: true, reason: x }], expect: { failed-rollbacks: [first] }"
            .formatted(APPROVE));
  }

  @Test
  void anAwsCallThatListsFailedEntriesFails() {
    failing(
        "action: aws.call, with: { service: events, operation: RemoveTargets, params: { rule: a, ids: [b] } }, "
            + SAFE,
        "",
        "{ failedEntryCount: 1, failedEntries: [{ targetId: b, errorCode: Busy }] }",
        "TSK435");
  }

  @Test
  void equalItemsAreHeldBeforeAnybodyIsAsked() {
    RunView end =
        play(
            "{ id: first, gate: Go, foreach: { in: \"['app-1', 'app-2'] + ['app-2']\", as: node }, "
                + CORDON
                + " }",
            "responders: [%s], expect: { outcome: failed, asked: [], ran: [] }".formatted(UNDO));

    assertThat(Json.write(end)).contains("the same item more than once: app-2;");
  }

  @Test
  void equalItemsThatAppearAfterTheApprovalFailTheLoopBeforeItsFirstChange() {
    play(
        "{ id: first, gate: Go, on-failure: undo, steps: [{ id: list, set: { nodes: \"['a', 'a']\" } }, { id: each, foreach: { in: vars.nodes, as: node }, steps: [{ id: cordon, gate: Now, action: kubernetes.cordon, with: { node: '${node}' } }] }] }",
        "responders: [%s], expect: { outcome: failed, ran: [], message: 'more than once: a;' }"
            .formatted(APPROVE));
  }

  @Test
  void equalItemsRunIfTheLoopSaysWhyOrChangesNothing() {
    play(
        "{ id: wait, foreach: { in: [1s, 1s], as: time }, steps: [{ wait: '${duration(time)}' }] }, { id: first, gate: Go, foreach: { in: [a, a], as: node, repeats: It takes two. }, "
            + CORDON
            + " }",
        "responders: [%s], expect: { outcome: done, ran: [first.0/cordon, first.1/cordon] }"
            .formatted(APPROVE));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ id: nodes, gate: Go, %s }",
        "{ id: first, gate: Go, steps: [{ wait: 1s }, { id: nodes, %s }] }",
        "{ id: nodes, gate: Go, %s }, { finish: { outcome: done, message: All are cordoned. } }"
      })
  void anEmptyLoopAsksNobodyAndTheResultSaysSo(String steps) {
    RunView end =
        play(
            steps.formatted(
                "foreach: { in: \"['a'].filter(it, it == run.id)\", as: node }, " + CORDON),
            "expect: { outcome: done, asked: [], message: had no items }");

    assertThat(end.result().english()).doesNotContain("Every step");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ id: first, gate: Go, finally: [%2$s], %1$s }",
        "{ id: first, gate: Go, steps: [{ id: nodes, %1$s }, %2$s] }"
      })
  void aGateWithOtherChangesStillAsks(String steps) {
    play(
        steps.formatted(
            "foreach: { in: \"['a'].filter(it, it == run.id)\", as: node }, " + CORDON,
            "{ id: other, action: kubernetes.cordon, with: { node: n1 } }"),
        "responders: [%s], expect: { outcome: done, asked: [first], message: had no items }"
            .formatted(APPROVE));
  }
}
