package dev.tasuki.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class RecentCallsTest {
  private static final String POLL =
      WorkflowServiceGrpc.getPollWorkflowTaskQueueMethod().getFullMethodName();

  private Duration now = Duration.ZERO;
  private final RecentCalls calls = new RecentCalls(() -> now.toNanos());

  @Test
  void anAnswerCountsUntilAnOutageOrASilence() {
    assertThat(calls.isAnswered()).isFalse();
    calls.ended(POLL, Status.OK);
    calls.ended(POLL, Status.NOT_FOUND);
    assertThat(calls.isAnswered()).isTrue();

    calls.ended(POLL, Status.UNAVAILABLE);
    assertThat(calls.isAnswered()).isFalse();

    calls.ended(POLL, Status.OK);
    now = Duration.ofSeconds(15);
    assertThat(calls.isAnswered()).isFalse();
  }

  @Test
  void aTaskMakesTheWorkerBusyAndAnEmptyPollDoesNot() {
    calls.ended(POLL, Status.OK);
    assertThat(calls.isBusy()).isFalse();

    calls.ended(
        WorkflowServiceGrpc.getRespondWorkflowTaskCompletedMethod().getFullMethodName(), Status.OK);
    assertThat(calls.isBusy()).isTrue();

    now = Duration.ofSeconds(15);
    assertThat(calls.isBusy()).isFalse();
  }
}
