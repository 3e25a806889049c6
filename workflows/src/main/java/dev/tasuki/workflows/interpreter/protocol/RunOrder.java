package dev.tasuki.workflows.interpreter.protocol;

import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** An instruction from the interpreter to its workflow, such as to call an activity. */
public sealed interface RunOrder {
  /**
   * Calls an activity, which results in {@link Event.Answered} or {@link Event.Failed}.
   *
   * @param id unique in the run
   * @param attempt the timeout of one attempt
   * @param heartbeat the heartbeat timeout; zero for none
   * @param total the timeout including Temporal's retries; equals {@code attempt} for a change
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
   * @param doubt why no standing approval covers what the parent hands on
   */
  record StartChild(
      String id,
      StartRecord start,
      PinnedRunbook runbook,
      boolean await,
      String summary,
      Alterations alteredParameters,
      Optional<Text> doubt)
      implements RunOrder {}

  /** Tells the child run of the call {@code id} to end without a rollback. */
  record LeaveChild(String id, String workflowId) implements RunOrder {}

  /** Tells a child run that its parent was paused or resumed. No event follows. */
  record SwitchChild(String workflowId, Signed<SwitchRecord> order) implements RunOrder {}

  /** Tells a child run that its alert has resolved. No event follows. */
  record TellAlertOver(String workflowId, Instant at) implements RunOrder {}

  /** Releases a lock, or withdraws the request made at {@code asked}. No event follows. */
  record ReleaseLock(String key, Instant asked) implements RunOrder {
    public LockRequest requestOf(RunReference run) {
      return new LockRequest(key, run, true, asked, Duration.ZERO, List.of());
    }
  }

  /**
   * Ends the run. This is its last order.
   *
   * @param outputs encoded by {@link Kept}; empty unless the body reached its end
   * @param left the paths of the changes that have an undo but were not undone
   * @param doubt why no standing approval covers what an unattended run hands back
   */
  record Finish(
      RunState outcome,
      Text message,
      SortedMap<String, Object> outputs,
      List<String> left,
      Alterations alteredOutputs,
      Optional<String> caveat,
      Optional<Text> doubt)
      implements RunOrder {}
}
