package dev.tasuki.workflows.interpreter.protocol;

import dev.tasuki.protocol.lock.LockUpdate;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.TakeRecord;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** An input to the interpreter. */
public sealed interface Event {
  /**
   * The run starts.
   *
   * @param semantics the rules version for the whole run, at most {@code RuleChange.LATEST}
   */
  record Started(int semantics) implements Event {}

  /** The run resumes from its memory after continue-as-new. */
  record Continued() implements Event {}

  /** A call has succeeded, with a result of the type {@link CallKind#answer}. */
  record Answered(String id, Object answer) implements Event {}

  record Failed(String id, CallFailure failure) implements Event {}

  record TimerFired(String id) implements Event {}

  /** A decision that {@code Interpreter.check} has accepted. */
  record Decided(Signed<DecisionRecord> decision) implements Event {}

  /** A command that {@code Interpreter.check} has accepted. */
  record Commanded(Signed<CommandRecord> command) implements Event {}

  /** An answer that {@code Interpreter.check} has accepted. */
  record FormAnswered(Signed<AnswerRecord> answer) implements Event {}

  /**
   * A child run has ended. If it is not awaited, it has only started, and the outcome is ignored.
   *
   * @param outputs as in {@link RunOrder.Finish}
   * @param left as in {@link RunOrder.Finish}
   */
  record ChildEnded(
      String id,
      String runId,
      RunState outcome,
      Text message,
      SortedMap<String, Object> outputs,
      List<String> left,
      Alterations alteredOutputs,
      Optional<String> caveat,
      Optional<Text> doubt)
      implements Event {
    public ChildEnded(
        String id,
        String runId,
        RunState outcome,
        Text message,
        SortedMap<String, Object> outputs,
        List<String> left,
        Alterations alteredOutputs) {
      this(
          id,
          runId,
          outcome,
          message,
          outputs,
          left,
          alteredOutputs,
          Optional.empty(),
          Optional.empty());
    }
  }

  /** A lock reports the state of the run's request. */
  record LockTold(LockUpdate news) implements Event {}

  /** A takeover that {@code Interpreter.check} has accepted. */
  record LockTaken(Signed<TakeRecord> take) implements Event {}

  /** A pause or freeze may have been lifted. This is only a hint; handlers check again. */
  record SwitchLifted() implements Event {}

  /** A command to pause or resume this run that {@code Interpreter.check} has accepted. */
  record Switched(Signed<SwitchRecord> order) implements Event {}

  /** The run's alert has resolved. */
  record AlertResolved(Instant at) implements Event {}

  /** The run must end without a rollback, as when its parent is aborted with {@code --leave}. */
  record LeaveRequested(String reason) implements Event {}

  /** The parent stops this run, which has to roll back. */
  record CancelledByParent() implements Event {}

  /** Somebody cancelled the workflow in Temporal itself. */
  record CancelledOutside(String reason) implements Event {}

  /** A cancellation that an earlier release has obeyed. Only a replay has it. */
  record CancelRequested(String reason) implements Event {}
}
