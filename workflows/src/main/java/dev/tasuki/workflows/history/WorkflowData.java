package dev.tasuki.workflows.history;

import dev.tasuki.workflows.run.RunInput;
import io.temporal.api.common.v1.Payload;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.unsafe.WorkflowUnsafe;
import java.time.Duration;

/** The values of one workflow: its input, signals, updates, side effects, answers and result. */
final class WorkflowData extends ProvenData {
  /**
   * A value written more than this long before an execution started was meant for an earlier
   * execution.
   */
  private static final Duration LONGEST_WAY = Duration.ofMinutes(15);

  WorkflowData(PayloadProofs proofs, String workflow) {
    super(proofs, workflow);
  }

  @Override
  void require(Payload value, Class<?> type) {
    if (!proofs.counts(
        value, proofs.now(), label -> label.isFor(workflow, "") && inTime(label, type))) {
      throw proofs.refuse(workflow, "value " + type.getSimpleName());
    }
    requireReadable(value);
  }

  /** Handlers check the age of a run's start: a child may begin long after it was ordered. */
  private boolean inTime(ProofLabel label, Class<?> type) {
    return !WorkflowUnsafe.isWorkflowThread() || type == RunInput.class || ofThisExecution(label);
  }

  static boolean ofThisExecution(ProofLabel label) {
    return label.at().plus(LONGEST_WAY).toEpochMilli()
        >= Workflow.getInfo().getRunStartedTimestampMillis();
  }
}
