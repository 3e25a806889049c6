package dev.tasuki.workflows.run;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.onFailure;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.timeout;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.when;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.with;
import static dev.tasuki.workflows.interpreter.SampleSteps.choose;
import static dev.tasuki.workflows.interpreter.SampleSteps.together;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.workflows.interpreter.SampleRunbooks;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which reads share an activity, and that a run goes the same way as with one for each. */
final class ReadsTogetherTest extends OnTestServer {

  private static final String ID = "node-replace:prod-a:reads";
  private static final String GET = "get";

  private static Step.Action read(String id) {
    return action(id, GET);
  }

  private WorkflowStub start(Step... steps) {
    PinnedRunbook sample = SampleRunbooks.of(steps);
    SortedMap<String, ActionFacts> facts = new TreeMap<>(sample.actions());
    Duration quick = Duration.ofSeconds(20);
    facts.put(
        GET,
        new ActionFacts(
            GET,
            Risk.READ,
            Repeat.SAFE,
            quick,
            quick,
            Duration.ofMinutes(5),
            quick,
            Optional.empty(),
            new Inverse.NotNeeded("it reads"),
            Fidelity.FULL,
            List.of(),
            List.of(),
            new ValueType.Dyn(),
            List.of()));
    return start(new PinnedRunbook(sample.definition(), facts), ID, false);
  }

  /** The steps of each activity of a run that ends well. */
  private List<String> activities(Step... steps) {
    assertThat(start(steps).getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    return List.copyOf(handlers.activities);
  }

  @Test
  void readsThatNeedNothingOfEachOtherShareAnActivity() throws Exception {
    handlers.answer(GET, "name", "n7");
    assertThat(
            activities(
                read("a"),
                read("b"),
                when(read("never"), "false"),
                read("c"),
                with(read("d"), "node", "${steps.c.name}"),
                with(read("e"), "node", "${steps.a.name}"),
                action("drain", "drain"),
                read("f"),
                read("g")))
        .containsExactly("a b c", "d e", "drain", "f g");
    replays(ID);
  }

  @Test
  void noMoreThanTenShareOne() {
    assertThat(activities(IntStream.range(0, 12).mapToObj(i -> read("r" + i)).toArray(Step[]::new)))
        .containsExactly("r0 r1 r2 r3 r4 r5 r6 r7 r8 r9", "r10 r11");
  }

  @Test
  void aReadThatDependsOnTimeOrOnAnEarlierOneOrMayTakeLongIsCalledInItsTurn() {
    assertThat(
            activities(
                read("a"),
                when(read("b"), "state.a == 'done'"),
                with(read("c"), "node", "${string(now)}"),
                timeout(read("d"), "5s"),
                action("slow", "look"),
                read("e"),
                when(read("skipped"), "false"),
                when(read("f"), "state.skipped == 'skipped'"),
                with(read("large"), "node", "n".repeat(20_000))))
        .containsExactly("a", "b", "c", "d", "slow", "e", "f", "large");
  }

  @Test
  void neitherAnotherCaseNorAnotherBranchIsRead() {
    assertThat(
            activities(
                choose("which", "true", read("chosen"), read("other")),
                together("both", read("left"), read("right"))))
        .containsExactlyInAnyOrder("chosen", "left", "right");
  }

  @Test
  void nothingIsReadBehindAGate() {
    await(start(read("a"), gated(read("b"))), view -> !view.open().approvals().isEmpty());
    assertThat(handlers.activities).containsExactly("a");
  }

  @Test
  void aWorkerThatDoesOnlyTheFirstIsCalledForEach() {
    handlers.readsOn = false;
    assertThat(activities(read("a"), read("b"), read("c"))).containsExactly("a", "b", "c");
  }

  @Test
  void aFailureIsThatOfItsOwnStep() throws Exception {
    handlers.failAsNext("b", RunbookError.TARGET_NOT_FOUND);
    handlers.failAsNext("d", RunbookError.TARGET_NOT_FOUND);
    RunView view =
        await(
            start(
                read("a"),
                onFailure(read("b"), OnFailure.CONTINUE),
                read("c"),
                read("d"),
                read("e")),
            held -> !held.open().held().isEmpty());
    assertThat(view.open().held())
        .singleElement()
        .satisfies(held -> {
          assertThat(held.path()).isEqualTo("d");
          assertThat(held.code()).isEqualTo(RunbookError.TARGET_NOT_FOUND.id());
          assertThat(held.why()).contains("it said so");
        });
    assertThat(view.steps())
        .extracting(step -> step.state().word())
        .containsExactly("done", "failed", "done", "held", "pending");
    assertThat(handlers.activities).containsExactly("a b", "c d");
    replays(ID);
  }

  @Test
  void whatWasReadBeforeAPauseIsReadAnewAfterIt() throws Exception {
    handlers.meanwhile(
        GET,
        () -> {
          if (handlers.acted.size() == 1) {
            pause(true);
            await(stub(ID), view -> view.state() == RunState.PAUSED);
          }
        });
    WorkflowStub run = start(read("a"), read("b"), read("c"));
    await(run, view -> view.steps().getFirst().ended().isPresent());
    pause(false);
    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    assertThat(handlers.activities).containsExactly("a b c", "b c");
    replays(ID);
  }

  private void pause(boolean paused) {
    SwitchRecord order =
        new SwitchRecord(
            SwitchScope.RUN,
            ID,
            paused,
            HANAKO,
            "wait",
            "order-" + paused,
            Instant.EPOCH.plusSeconds(paused ? 0 : 1));
    stub(ID).signal(SwitchesWorkflow.SWITCHED, KEYS.signer().sign(order));
  }
}
