package dev.tasuki.activities.workflow;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.configuration.workflow.DeclaredWorkflow;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.failure.v1.Failure;
import io.temporal.api.history.v1.HistoryEvent;
import java.util.Optional;

/** Says how a workflow has ended. Whatever the end, it may have changed something. */
final class WorkflowEnds {
  private static final int LONGEST_READ = 10_000;
  private static final int LONGEST_QUOTE = 300;

  private WorkflowEnds() {}

  /** Empty if the event hands over to another execution. */
  static Optional<ExecutionReport> of(
      HistoryEvent last, DeclaredWorkflow workflow, String type, boolean stopping) {
    return switch (last.getEventType()) {
      case EVENT_TYPE_WORKFLOW_EXECUTION_COMPLETED ->
          Optional.of(
              completed(
                  last.getWorkflowExecutionCompletedEventAttributes().getResult(), workflow, type));
      case EVENT_TYPE_WORKFLOW_EXECUTION_FAILED ->
          failed(
              Text.of(
                  "workflow.failed",
                  type,
                  reason(last.getWorkflowExecutionFailedEventAttributes().getFailure())));
      case EVENT_TYPE_WORKFLOW_EXECUTION_TIMED_OUT -> failed(Text.of("workflow.timed-out", type));
      case EVENT_TYPE_WORKFLOW_EXECUTION_TERMINATED ->
          failed(
              Text.of(
                  "workflow.terminated",
                  type,
                  quoted(last.getWorkflowExecutionTerminatedEventAttributes().getReason())));
      case EVENT_TYPE_WORKFLOW_EXECUTION_CANCELED -> {
        Text why = Text.of("workflow.cancelled", type);
        yield stopping ? Optional.of(new ExecutionReport.Stopped(why)) : failed(why);
      }
      default -> Optional.empty();
    };
  }

  private static Optional<ExecutionReport> failed(Text why) {
    return Optional.of(new ExecutionReport.Failed(why));
  }

  private static ExecutionReport completed(
      Payloads result, DeclaredWorkflow workflow, String type) {
    try {
      return new ExecutionReport.Succeeded(
          new ActionAnswer(
              WorkflowPayloads.outputs(workflow, result), workflow.action().risk().changes()));
    } catch (RunbookException e) {
      return new ExecutionReport.Failed(
          Text.of("workflow.result.unusable", type, e.text().oneLine().cut(LONGEST_QUOTE)));
    }
  }

  /**
   * The outer failure often says only that an activity has failed, so the root cause follows it.
   */
  private static String reason(Failure failure) {
    Failure root = failure;
    while (root.hasCause()) {
      root = root.getCause();
    }
    return failure.hasCause()
        ? ShortText.of(message(failure), LONGEST_QUOTE / 3) + ": " + message(root)
        : message(root);
  }

  private static String message(Failure failure) {
    return quoted(
        failure.getMessage().isBlank()
            ? failure.getApplicationFailureInfo().getType()
            : failure.getMessage());
  }

  static String quoted(String outside) {
    return OutsideText.line(Masks.over(OutsideText.lines(outside, LONGEST_READ)), LONGEST_QUOTE);
  }
}
