package dev.tasuki.workflows.handler;

import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.common.converter.DataConverterException;
import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.SignalExternalWorkflowException;
import io.temporal.workflow.Workflow;
import java.time.Instant;
import java.util.Optional;

/** Lets workflow code read the time, reject updates and send signals. */
public final class InWorkflow {
  private InWorkflow() {}

  /** The same in every replay. */
  public static Instant now() {
    return Instant.ofEpochMilli(Workflow.currentTimeMillis());
  }

  /** The code stands in the message, where every release reads it. */
  public static ApplicationFailure refusal(RunbookError code, Text why) {
    return ApplicationFailure.newNonRetryableFailure(code.id() + ": " + why, code.id(), why);
  }

  /** Runs a check, and fails the update where it refuses. The detail of the failure is its text. */
  public static void allowed(Runnable check) {
    try {
      check.run();
    } catch (RunbookException e) {
      throw refusal(e.error(), e.text());
    }
  }

  /** Signals a run. If the run has ended, the failure is only logged. */
  public static void tell(String run, String signal, Object... arguments) {
    try {
      Workflow.newUntypedExternalWorkflowStub(run).signal(signal, arguments);
    } catch (SignalExternalWorkflowException | ApplicationFailure e) {
      Workflow.getLogger(InWorkflow.class)
          .info("{} is over and was not told: {}", run, e.getMessage());
    }
  }

  /** What an activity said of its failure. */
  public static Text message(ApplicationFailure reported) {
    return said(reported)
        .map(FailureDetails::messageText)
        .orElse(Text.EMPTY)
        .withEnglish(String.valueOf(reported.getOriginalMessage()));
  }

  public static Optional<FailureDetails> said(ApplicationFailure reported) {
    try {
      return reported.getDetails().getSize() == 0
          ? Optional.empty()
          : Optional.of(reported.getDetails().get(0, FailureDetails.class));
    } catch (DataConverterException e) {
      // Whoever fails an activity by hand gives what details they like.
      return Optional.empty();
    }
  }
}
