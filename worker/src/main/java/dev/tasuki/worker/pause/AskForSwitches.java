package dev.tasuki.worker.pause;

import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.pause.SwitchWait;
import dev.tasuki.protocol.pause.SwitchWaits;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.workflows.pause.SwitchesState;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowNotFoundException;

/** The activity that subscribes a run to be signalled when a pause or freeze is lifted. */
public final class AskForSwitches implements EngineActivity<SwitchWait, SwitchWaits> {
  private final WorkflowClient client;
  private final SwitchWatch watch;

  public AskForSwitches(WorkflowClient client, SwitchWatch watch) {
    this.watch = watch;
    this.client = client;
  }

  @Override
  public String name() {
    return ActivityNames.SWITCHES;
  }

  @Override
  public Class<SwitchWait> input() {
    return SwitchWait.class;
  }

  /** Idempotent, so it can be retried after a lost response. */
  @Override
  public SwitchWaits run(SwitchWait wait) {
    try {
      client.newUntypedWorkflowStub(SwitchesWorkflow.ID).signal(SwitchesWorkflow.AWAIT, wait);
    } catch (WorkflowNotFoundException e) {
      throw new RunbookException(RunbookError.SWITCHES_UNKNOWN, SwitchesState.AWAY, e);
    }
    return watch.confirm(wait);
  }
}
