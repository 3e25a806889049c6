package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.head;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runbook.definition.ActionBuilder;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The diagnosis of an alert on a machine that is too slow for its reads. */
final class SlowReadsTest {
  private static final Map<String, Object> SLOW_LOG =
      Map.of("unread", List.of(Map.of("what", "shop/log/api-1", "why", "slow")));

  @Test
  void aNeededReadGetsMoreTimeUntilItFindsTheCause() {
    Diagnosis run = new Diagnosis(RuleChange.LATEST, OnFailure.HOLD);
    for (int i = 0; i < 5; i++) {
      run.timeOut(RunbookError.OUTCOME_UNKNOWN);
    }
    run.answer(Map.of("causes", List.of(Map.of("object", "Service/api", "related", true))));

    assertThat(run.calls)
        .extracting(call -> call.attempt().toSeconds())
        .startsWith(20L, 60L, 100L, 120L, 120L);
    assertThat(run.view().state()).isEqualTo(RunState.DONE);
    assertThat(run.view().results().finding().orElseThrow().causes()).hasSize(1);
  }

  @Test
  void itGivesUpAfterAQuarterOfAnHour() {
    Diagnosis run = new Diagnosis(RuleChange.LATEST, OnFailure.HOLD);
    assertThat(run.minutesUntilItGivesUp()).isBetween(15L, 17L);
    assertThat(run.view().progress().now())
        .startsWith("failed: The diagnosis could not be finished: a check was not done by");
  }

  @Test
  void anAlertThatIsOverGetsNoExtraTime() {
    Diagnosis run = new Diagnosis(RuleChange.LATEST, OnFailure.HOLD);
    run.take(new Event.AlertResolved(World.BEGIN));
    assertThat(run.minutesUntilItGivesUp()).isEqualTo(5);
  }

  @Test
  void aRunOfAnEarlierReleaseKeepsItsRules() {
    assertThat(new Diagnosis(8, OnFailure.HOLD).minutesUntilItGivesUp()).isEqualTo(5);
  }

  @Test
  void anOptionalReadIsRepeatedOnceAndThenCounted() {
    Diagnosis run = new Diagnosis(RuleChange.LATEST, OnFailure.CONTINUE);
    run.timeOut(RunbookError.OUTCOME_UNKNOWN);
    run.timeOut(RunbookError.OUTCOME_UNKNOWN);
    assertThat(run.calls).hasSize(2);
    assertThat(run.view().progress().now()).startsWith("done: One check could not be made.");
  }

  @Test
  void anOptionalSystemThatIsDownDelaysNothing() {
    Diagnosis run = new Diagnosis(RuleChange.LATEST, OnFailure.CONTINUE);
    run.timeOut(RunbookError.TARGET_TRANSIENT);
    assertThat(run.view().state()).isEqualTo(RunState.DONE);
  }

  @Test
  void aLogThatNeverAnswersIsTriedThreeTimesAndThenNamed() {
    Diagnosis run = new Diagnosis(RuleChange.LATEST, OnFailure.HOLD);
    run.answer(SLOW_LOG);
    run.answer(SLOW_LOG);
    run.answer(SLOW_LOG);
    assertThat(run.calls).hasSize(3);
    assertThat(run.view().results().finding().orElseThrow().unchecked()).hasSize(1);
  }

  @Test
  void aCauseDoesNotWaitForASlowLog() {
    Diagnosis run = new Diagnosis(RuleChange.LATEST, OnFailure.HOLD);
    Map<String, Object> answer = new TreeMap<>(SLOW_LOG);
    answer.put("causes", List.of(Map.of("object", "Service/api", "related", true)));
    run.answer(answer);
    assertThat(run.view().state()).isEqualTo(RunState.DONE);
  }

  /** A run of one read, whose timers fire at once. */
  private static final class Diagnosis {
    private final List<RunOrder.Call> calls = new ArrayList<>();
    private final Interpreter machine;
    private Instant now = World.BEGIN;

    Diagnosis(int rules, OnFailure onFailure) {
      PinnedRunbook runbook =
          SampleRunbooks.withClusterDiagnosis(
              new ActionBuilder(head("why", onFailure), "kubernetes.diagnose").build());
      StartRecord start =
          new StartRecord(
              World.ID,
              runbook.digest(),
              new TreeMap<>(),
              Target.none(),
              new Person("alert:main", List.of()),
              Mode.DIAGNOSE,
              "",
              Optional.of(new AlertOrigin("main", "f1", "SiteDown", "", "", now)),
              now,
              Optional.empty(),
              Optional.empty());
      machine =
          new Interpreter(
              runbook,
              Signed.unsigned(start),
              World.RUN,
              new Lineage(Optional.empty(), now),
              new RunMemory(),
              now);
      take(new Event.Started(rules));
    }

    void take(Event event) {
      for (RunOrder order : List.copyOf(machine.handle(event, now))) {
        if (order instanceof RunOrder.Call call) {
          calls.add(call);
        } else if (order instanceof RunOrder.StartTimer timer) {
          now = now.plus(timer.duration());
          take(new Event.TimerFired(timer.id()));
        }
      }
    }

    void timeOut(RunbookError last) {
      now = now.plus(calls.getLast().total());
      take(
          new Event.Failed(
              calls.getLast().id(),
              new CallFailure(
                  last,
                  Text.literal("no answer"),
                  false,
                  true,
                  Optional.empty(),
                  Optional.empty())));
    }

    void answer(Map<String, Object> output) {
      take(
          new Event.Answered(calls.getLast().id(), new ActionAnswer(new TreeMap<>(output), false)));
    }

    long minutesUntilItGivesUp() {
      for (int i = 0; i < 100 && !view().state().ended(); i++) {
        timeOut(RunbookError.TARGET_TRANSIENT);
      }
      return Duration.between(World.BEGIN, now).toMinutes();
    }

    RunView view() {
      return machine.view();
    }
  }
}
