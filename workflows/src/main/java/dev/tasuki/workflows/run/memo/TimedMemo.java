package dev.tasuki.workflows.run.memo;

import dev.tasuki.runs.view.RunView;
import io.temporal.workflow.Workflow;
import java.util.Map;

/** Lists a run among the temporary measures from the moment its timed change is in effect. */
public final class TimedMemo {
  private boolean written;

  /**
   * The run may have made such a change.
   *
   * @param runbookOwner answers for the change if its target has no owner
   */
  public void changed(RunView view, String runbookOwner) {
    if (written || view.open().timed().isEmpty()) {
      return;
    }
    String owner = view.target().owner().isEmpty() ? runbookOwner : view.target().owner();
    Workflow.upsertMemo(
        Map.of(RunMemo.TEMPORARY, view.open().timed().get().what(), RunMemo.OWNER, owner));
    written = true;
  }
}
