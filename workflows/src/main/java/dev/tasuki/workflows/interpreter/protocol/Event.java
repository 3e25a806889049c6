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
import java.util.SortedMap;

/** What can happen to a run. */
public sealed interface Event {
  /**
   * The run begins.
   *
   * @param semantics which rules it keeps to for its whole life, at most {@code RuleChange.LATEST}
   */
  record Started(int semantics) implements Event {}

  /** The run goes on in a new execution, from what it remembers. */
  record Continued() implements Event {}

  /**
   * A call came to a good end.
   *
   * @param answer of the type that {@link CallKind#answer} names
   */
  record Answered(String id, Object answer) implements Event {}

  record Failed(String id, CallFailure failure) implements Event {}

  record TimerFired(String id) implements Event {}

  /** A decision that {@code Interpreter.check} let pass. */
  record Decided(Signed<DecisionRecord> decision) implements Event {}

  /** A command that {@code Interpreter.check} let pass. */
  record Commanded(Signed<CommandRecord> command) implements Event {}

  /** An answer that {@code Interpreter.check} let pass. */
  record FormAnswered(Signed<AnswerRecord> answer) implements Event {}

  /**
   * A child has ended; of one that is not awaited: has started, whatever the outcome says.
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
      Alterations alteredOutputs)
      implements Event {}

  /** A lock tells how the run's request stands. */
  record LockTold(LockUpdate news) implements Event {}

  /** A takeover that {@code Interpreter.check} let pass. */
  record LockTaken(Signed<TakeRecord> take) implements Event {}

  /** Something that was paused goes on; a hint. */
  record SwitchLifted() implements Event {}

  /** An order about this run that {@code Interpreter.check} let pass. */
  record Switched(Signed<SwitchRecord> order) implements Event {}

  /** The alert that the run answers to is over. */
  record AlertResolved(Instant at) implements Event {}

  /** The run that started this one shall leave everything as it is. */
  record LeaveRequested(String reason) implements Event {}

  /** Somebody cancelled the workflow in Temporal itself. */
  record CancelRequested(String reason) implements Event {}
}
