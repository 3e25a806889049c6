package dev.tasuki.workflows.breaker;

import dev.tasuki.runs.breaker.StormAsks;
import dev.tasuki.runs.breaker.StormBoard;
import dev.tasuki.runs.breaker.StormRulings;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.BreakerRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.WorkflowIds;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.UpdateValidatorMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/**
 * The breakers of one target. It ends when it has nothing to remember; the next alert starts it
 * again, by update with start.
 */
@WorkflowInterface
public interface BreakerWorkflow {
  String TYPE = "tasuki-breaker";
  String ASK = "ask";
  String CLOSE = "close";
  String BOARD = "board";

  /** The maximum number of alerts in one request. */
  int MOST_ASKS = 200;

  static String idOf(String target) {
    return WorkflowIds.fit(TYPE + ":" + target);
  }

  /**
   * The target name in a workflow id. For a shortened id it is not the real name, but {@link #idOf}
   * maps it back to the same id.
   */
  static String targetOf(String workflowId) {
    return workflowId.substring(Math.min(workflowId.length(), TYPE.length() + 1));
  }

  @WorkflowMethod(name = TYPE)
  void run(BreakerState state);

  /**
   * Decides which alerts may start runs. The request is unsigned: a forged one starts nothing, and
   * can only suppress runs that users can still start manually.
   */
  @UpdateMethod(name = ASK, description = "Alerts want to start runs. Sent by the starter.")
  StormRulings ask(StormAsks asks);

  @UpdateValidatorMethod(updateName = ASK)
  void checkAsk(StormAsks asks);

  /** Closes the breaker of a runbook. */
  @UpdateMethod(
      name = CLOSE,
      description = "Closes a breaker before its time. Sent by the starter, for a person.")
  Answer close(Signed<BreakerRecord> order);

  @UpdateValidatorMethod(updateName = CLOSE)
  void checkClose(Signed<BreakerRecord> order);

  @QueryMethod(name = BOARD, description = "What alerts have started of late, and open breakers.")
  StormBoard board();
}
