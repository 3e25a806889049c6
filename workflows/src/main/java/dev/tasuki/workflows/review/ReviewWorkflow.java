package dev.tasuki.workflows.review;

import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.BrokenGate;
import dev.tasuki.runs.signed.ReviewRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.WorkflowIds;
import dev.tasuki.runs.view.ReviewView;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.UpdateValidatorMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** The review of one run. The first bypassed gate starts it, by signal-with-start. */
@WorkflowInterface
public interface ReviewWorkflow {
  String TYPE = "tasuki-review";
  String BROKEN = "broken";
  String REVIEW = "review";
  String VIEW = "view";

  static String idOf(String run) {
    return WorkflowIds.fit(TYPE + ":" + run);
  }

  @WorkflowMethod(name = TYPE)
  ReviewView run(String run);

  /** One more gate of the run was passed by break-glass. */
  @SignalMethod(name = BROKEN, description = "A gate was passed by break-glass. Sent by a worker.")
  void broken(BrokenGate gate);

  /** Reviews all of them. */
  @UpdateMethod(
      name = REVIEW,
      description = "A second person's review. Sent by the starter, for a person.")
  Answer review(Signed<ReviewRecord> review);

  @UpdateValidatorMethod(updateName = REVIEW)
  void checkReview(Signed<ReviewRecord> review);

  @QueryMethod(name = VIEW, description = "What is to be reviewed, or was.")
  ReviewView view();
}
