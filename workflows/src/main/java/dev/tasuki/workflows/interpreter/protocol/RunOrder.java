package dev.tasuki.workflows.interpreter.protocol;

import dev.tasuki.attempt.RunReference;
import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/**
 * An instruction from the interpreter to its workflow, such as to call an activity or start a
 * timer.
 */
public sealed interface RunOrder {
  /**
   * Calls an activity; answered by {@link Event.Answered} or {@link Event.Failed}.
   *
   * @param id unique in the run
   * @param attempt longest time of one attempt
   * @param heartbeat longest silence; zero for none
   * @param total all of Temporal's own attempts together; for a change, of which there is one, as
   *     {@code attempt}
   * @param summary one line for users
   */
  record Call(
      String id,
      String activity,
      CallKind kind,
      Object input,
      Duration attempt,
      Duration heartbeat,
      Duration total,
      String summary)
      implements RunOrder {}

  /** Answered by {@link Event.TimerFired}. */
  record StartTimer(String id, Duration duration, String summary) implements RunOrder {}

  record CancelTimer(String id) implements RunOrder {}

  /** Asks a call to stop; its end is still reported. */
  record CancelCall(String id) implements RunOrder {}

  /**
   * Runs another runbook; answered by {@link Event.ChildEnded}, or {@link Event.Failed} if it never
   * came to run. {@link CancelCall} asks it to stop.
   *
   * @param await whether its end is awaited, or only its start
   */
  record StartChild(
      String id,
      StartRecord start,
      PinnedRunbook runbook,
      boolean await,
      String summary,
      Alterations alteredParameters)
      implements RunOrder {}

  /**
   * Tells a child that everything shall stay as it is, so that it ends without unwinding.
   *
   * @param id of its call
   */
  record LeaveChild(String id, String workflowId) implements RunOrder {}

  /** Tells a child that the run that started it was paused or resumed; nothing answers. */
  record SwitchChild(String workflowId, Signed<SwitchRecord> order) implements RunOrder {}

  /** Tells a child that the alert which it answers to is over; nothing answers. */
  record TellAlertOver(String workflowId, Instant at) implements RunOrder {}

  /**
   * Gives a lock back, or no longer wants it; nothing answers.
   *
   * @param asked when the run asked for it
   */
  record ReleaseLock(String key, Instant asked) implements RunOrder {
    public LockRequest requestOf(RunReference run) {
      return new LockRequest(key, run, true, asked, Duration.ZERO, List.of());
    }
  }

  /**
   * The run is over; nothing follows.
   *
   * @param outputs as {@link Kept} writes them; empty unless the body reached its end
   * @param left paths of the changes that could be taken back and were not
   */
  record Finish(
      RunState outcome,
      Text message,
      SortedMap<String, Object> outputs,
      List<String> left,
      Alterations alteredOutputs)
      implements RunOrder {}
}
