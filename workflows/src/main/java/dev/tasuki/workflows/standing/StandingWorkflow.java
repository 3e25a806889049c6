package dev.tasuki.workflows.standing;

import dev.tasuki.runs.standing.StandingApproval;
import dev.tasuki.runs.standing.StandingBoard;
import dev.tasuki.runs.standing.StandingEvent;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.UpdateValidatorMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.time.Instant;

/** Keeps the standing approvals of a namespace. The first request starts it. */
@WorkflowInterface
public interface StandingWorkflow {
  /** Also the workflow id: there is one. */
  String TYPE = "tasuki-standing";

  String APPLY = "apply";
  String BOARD = "board";

  /**
   * What one execution hands to the next.
   *
   * @param remindedUntil every reminder that was due by then has been sent
   */
  record Kept(StandingBoard board, Instant remindedUntil) {
    static final Kept NOTHING = new Kept(StandingBoard.EMPTY, Instant.EPOCH);
  }

  @WorkflowMethod(name = TYPE)
  void run(Kept kept);

  @UpdateMethod(
      name = APPLY,
      description = "Records a request, grant, use, suspension or revocation.")
  StandingApproval apply(StandingEvent event);

  @UpdateValidatorMethod(updateName = APPLY)
  void check(StandingEvent event);

  @QueryMethod(name = BOARD, description = "The standing approvals, with their grants and uses.")
  StandingBoard board();
}
