package dev.tasuki.workflows.pause;

import dev.tasuki.protocol.pause.SwitchWait;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.FreezeRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SwitchRecord;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.UpdateValidatorMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/**
 * The switches of a namespace. {@link dev.tasuki.workflows.pause.recovery.SwitchesRecovery} starts
 * it.
 */
@WorkflowInterface
public interface SwitchesWorkflow {
  String TYPE = "tasuki-switches";

  /** The workflow id: there is one. */
  String ID = "tasuki-switches";

  String SWITCH = "switch";
  String FREEZE = "freeze";
  String RESTORED = "restored";
  String FAILED_OVER = "failedOver";
  String AWAIT = "await";
  String BOARD = "board";

  /** The signal by which a run is told to try again; it carries nothing. */
  String LIFTED = "switchLifted";

  /** The signal by which a run is told that it is paused or resumed itself. */
  String SWITCHED = "switched";

  @WorkflowMethod(name = TYPE)
  void run(SwitchesState state);

  /** Pauses or resumes. */
  @UpdateMethod(
      name = SWITCH,
      description = "Pauses or resumes a run, a target or everything. Sent by the starter.")
  Answer turn(Signed<SwitchRecord> order);

  @UpdateValidatorMethod(updateName = SWITCH)
  void checkTurn(Signed<SwitchRecord> order);

  /** Declares a freeze, or lifts one. */
  @UpdateMethod(name = FREEZE, description = "Declares or lifts a freeze. Sent by the starter.")
  Answer freeze(Signed<FreezeRecord> order);

  @UpdateValidatorMethod(updateName = FREEZE)
  void checkFreeze(Signed<FreezeRecord> order);

  /**
   * The record was found to be older than what was in force.
   *
   * @param beyond the highest revision that is known to have been in force
   * @param incomplete whether pauses or freezes may still be missing
   */
  record Restore(int beyond, boolean incomplete) {}

  /** It can only stop more, so it needs no signature. */
  @UpdateMethod(
      name = RESTORED,
      description = "The database was restored; may pause everything. Sent by a worker.")
  Answer restored(Restore restore);

  /** It pauses everything. Only a member's signed order resumes that. */
  @UpdateMethod(
      name = FAILED_OVER,
      description = "The namespace has failed over; pauses everything. Sent by a worker.")
  Answer failedOver(Failover failover);

  /** Subscribes a blocked run, which is signalled when a pause or freeze is lifted. */
  @SignalMethod(
      name = AWAIT,
      description = "A run that was stopped wants to be told. Sent by a worker.")
  void await(SwitchWait wait);

  @QueryMethod(name = BOARD, description = "What is paused, and what was resumed last.")
  Switchboard board();
}
