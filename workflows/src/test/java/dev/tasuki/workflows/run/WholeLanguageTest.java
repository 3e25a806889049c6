package dev.tasuki.workflows.run;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.check;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.with;
import static dev.tasuki.workflows.interpreter.SampleSteps.choose;
import static dev.tasuki.workflows.interpreter.SampleSteps.each;
import static dev.tasuki.workflows.interpreter.SampleSteps.group;
import static dev.tasuki.workflows.interpreter.SampleSteps.guarded;
import static dev.tasuki.workflows.interpreter.SampleSteps.lastly;
import static dev.tasuki.workflows.interpreter.SampleSteps.locked;
import static dev.tasuki.workflows.interpreter.SampleSteps.on;
import static dev.tasuki.workflows.interpreter.SampleSteps.pause;
import static dev.tasuki.workflows.interpreter.SampleSteps.runs;
import static dev.tasuki.workflows.interpreter.SampleSteps.sealed;
import static dev.tasuki.workflows.interpreter.SampleSteps.set;
import static dev.tasuki.workflows.interpreter.SampleSteps.together;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.workflows.interpreter.Copy;
import dev.tasuki.workflows.interpreter.SampleRunbooks;
import dev.tasuki.workflows.interpreter.SampleSteps;
import dev.tasuki.workflows.lock.LockState;
import dev.tasuki.workflows.lock.LockWorkflow;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Every kind of step on a server, and its history replayed. */
final class WholeLanguageTest extends OnTestServer {
  private static final RunbookDefinition CHILD =
      SampleSteps.runbook(
          "child",
          SampleSteps.expressions("count", "3"),
          Cover.NONE,
          action("c", "cordon"),
          new Step.Ask(
              SampleRunbooks.head("sure", OnFailure.HOLD),
              new Template("Sure?"),
              List.of("@sre"),
              List.of(),
              List.of(new Template("the lights are on")),
              Optional.empty(),
              OnTimeout.HOLD));

  private WorkflowStub start(PinnedRunbook runbook, String id) {
    return start(runbook, id, false);
  }

  private RunView await(String id, Predicate<RunView> condition) {
    return await(stub(id), condition);
  }

  private Answer answer(String id, String step) {
    String first = await(id, _ -> true).start().firstRunId();
    AnswerRecord answer =
        new AnswerRecord(
            id, first, step, 1, new TreeMap<>(), List.of(1), HANAKO, "click-" + id, Instant.EPOCH);
    return stub(id).update(RunOperations.ANSWER, Answer.class, KEYS.signer().sign(answer));
  }

  private static PinnedRunbook everything(Step... more) {
    Step[] steps = {
      set("nodes", "['n1', 'n2']"),
      together("both", sealed(action("seen", "look"), "Before"), action("also", "look")),
      choose("which", "size(vars.nodes) > 5", action("never", "drain"), pause("7d")),
      group(
          "act",
          new Cover(
              Optional.empty(),
              List.of(),
              locked("nodes").locks(),
              Optional.empty(),
              lastly(action("tidy", "unmail")).lastly()),
          each("each", "vars.nodes", 2, 1, with(action("cordon", "cordon"), "node", "${node}"))),
      group("there", on("staging"), action("elsewhere", "cordon")),
      runs("sub", "child", Optional.empty(), true),
      check("sane", "steps.sub.count == 3", OnFailure.UNDO)
    };
    Step[] all = Arrays.copyOf(steps, steps.length + more.length);
    System.arraycopy(more, 0, all, steps.length, more.length);
    return SampleSteps.withChild(SampleRunbooks.of(all), CHILD);
  }

  @Test
  void everyKindOfStepRunsAndItsHistoriesReplay() throws Exception {
    String id = "node-replace:prod-a:whole";
    WorkflowStub run = start(everything(), id);
    await(id, v -> v.state() == RunState.WAITING);
    temporal.sleep(Duration.ofDays(7));
    String child = id + ":sub";
    awaitStarted(child);
    await(child, v -> !v.open().forms().isEmpty());
    assertThat(answer(child, "sure").counted()).isTrue();
    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    assertThat(handlers.acted)
        .contains("each.0/cordon", "each.1/cordon", "tidy", "elsewhere", "c")
        .doesNotContain("never");
    assertThat(handlers.stored).containsExactly("Before");
    replays(id);
    replays(child);
    replays(LockWorkflow.idOf("prod-a/nodes"));
  }

  private void awaitStarted(String id) {
    while (true) {
      try {
        stub(id).query(RunOperations.VIEW, RunView.class);
        return;
      } catch (WorkflowNotFoundException e) {
        Looks.pause();
      }
    }
  }

  @Test
  void aChildHearsOfAnAlertThatWasOverBeforeItBegan() throws Exception {
    String id = "node-replace:prod-a:late-child";
    PinnedRunbook runbook =
        SampleSteps.withChild(
            SampleRunbooks.of(pause("7d"), runs("sub", "child", Optional.empty(), true)), CHILD);
    StartRecord asked = record(runbook, id);
    StartRecord record =
        Copy.of(asked)
            .with(
                "alert",
                Optional.of(
                    new AlertOrigin("main", "f1", "KubeNodeNotReady", "it is ill", "", asked.at())))
            .result();
    WorkflowStub run =
        start(
            id,
            new RunInput(
                KEYS.signer().sign(record),
                runbook,
                false,
                Optional.of(RunTags.of(true, runbook.definition(), record, ""))));
    run.signal(RunOperations.ALERT_RESOLVED, Instant.parse("2026-11-22T09:30:00Z"));
    await(id, v -> v.progress().wrong().contains("is resolved since 2026-11-22T09:30:00Z"));
    temporal.sleep(Duration.ofDays(7));
    awaitStarted(id + ":sub");
    await(
        id + ":sub", v -> v.progress().wrong().contains("is resolved since 2026-11-22T09:30:00Z"));
    await(id + ":sub", v -> !v.open().forms().isEmpty());
    assertThat(answer(id + ":sub", "sure").counted()).isTrue();
    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    replays(id);
    replays(id + ":sub");
  }

  @Test
  void anAbortReachesAChildThatWasCancelledOutsideAndEverythingUnwinds() throws Exception {
    String id = "node-replace:prod-a:cancelled";
    WorkflowStub run = start(everything(), id);
    await(id, v -> v.state() == RunState.WAITING);
    temporal.sleep(Duration.ofDays(7));
    awaitStarted(id + ":sub");
    await(id + ":sub", v -> !v.open().forms().isEmpty());
    stub(id + ":sub").cancel("enough");
    await(id + ":sub", v -> v.state() == RunState.HELD);
    run.cancel("enough");
    RunView asking = await(id, v -> v.state() == RunState.HELD);
    assertThat(handlers.acted).noneMatch(it -> it.contains("undo"));
    CommandRecord undo =
        new CommandRecord(
            id,
            asking.start().firstRunId(),
            "",
            0,
            WayOn.ABORT,
            true,
            new Person("taro", List.of("@sre")),
            "so",
            "undo",
            Instant.now());
    run.update(RunOperations.COMMAND, Answer.class, KEYS.signer().sign(undo));
    // The test server would skip all time while it delivers the signal to the child.
    await(id, v -> v.state() == RunState.ABORTED);
    assertThat(handlers.acted)
        .contains("c/undo", "elsewhere/undo", "each.1/cordon/undo", "each.0/cordon/undo");
    replays(id);
    replays(id + ":sub");
  }

  @Test
  void aSecondRunWaitsForTheLockOfTheFirst() {
    PinnedRunbook runbook =
        SampleRunbooks.of(
            group("act", locked("nodes"), action("cordon", "cordon"), action("drain", "drain")));
    handlers.failOnce("drain", RunbookError.TARGET_DENIED);
    String first = "node-replace:prod-a:first";
    String second = "node-replace:prod-a:second";
    WorkflowStub one = start(runbook, first);
    await(first, v -> v.state() == RunState.HELD);
    WorkflowStub two = start(runbook, second);
    await(second, v -> v.open().locks().stream().anyMatch(lock -> !lock.held()));
    LockState lock =
        temporal
            .getWorkflowClient()
            .newUntypedWorkflowStub(LockWorkflow.idOf("prod-a/nodes"))
            .query(LockWorkflow.STATE, LockState.class);
    assertThat(lock.holder().orElseThrow().run().workflowId()).isEqualTo(first);
    one.terminate("gone");
    temporal.sleep(Duration.ofMinutes(2));
    assertThat(two.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
  }

  @Test
  void guardsHoldOnAServerToo() throws Exception {
    PinnedRunbook runbook =
        SampleSteps.withGuard(
            SampleRunbooks.of(group("act", guarded("fleet"), action("drain", "drain"))), "fleet");
    String id = "node-replace:prod-a:guarded";
    start(runbook, id);
    RunView view = await(id, v -> v.state() == RunState.HELD);
    assertThat(view.open().held().getFirst().path()).isEqualTo("drain");
    assertThat(handlers.acted).doesNotContain("drain");
    replays(id);
  }
}
