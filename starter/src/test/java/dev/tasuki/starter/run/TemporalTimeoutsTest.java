package dev.tasuki.starter.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchRuntimeException;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.run.TaskQueues;
import io.grpc.Context;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.temporal.api.workflowservice.v1.GetSystemInfoRequest;
import io.temporal.api.workflowservice.v1.GetSystemInfoResponse;
import io.temporal.api.workflowservice.v1.QueryWorkflowRequest;
import io.temporal.api.workflowservice.v1.QueryWorkflowResponse;
import io.temporal.api.workflowservice.v1.SignalWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.SignalWorkflowExecutionResponse;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.common.converter.DefaultDataConverter;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** On a server that leaves calls unanswered, as an overloaded one does. */
final class TemporalTimeoutsTest {
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final String name = InProcessServerBuilder.generateName();
  private volatile int unanswered;
  private volatile boolean anotherWorkerRuns;
  private Server server;
  private WorkflowServiceStubs stubs;
  private WorkflowStub run;

  private final class Overloaded extends WorkflowServiceGrpc.WorkflowServiceImplBase {
    @Override
    public void getSystemInfo(
        GetSystemInfoRequest request, StreamObserver<GetSystemInfoResponse> answer) {
      answer.onNext(GetSystemInfoResponse.getDefaultInstance());
      answer.onCompleted();
    }

    @Override
    public void signalWorkflowExecution(
        SignalWorkflowExecutionRequest request,
        StreamObserver<SignalWorkflowExecutionResponse> answer) {
      received.add(request.getRequestId());
      if (received.size() > unanswered) {
        answer.onNext(SignalWorkflowExecutionResponse.getDefaultInstance());
        answer.onCompleted();
      }
    }

    @Override
    public void queryWorkflow(
        QueryWorkflowRequest request, StreamObserver<QueryWorkflowResponse> answer) {
      received.add("query");
      // Temporal asks another worker only if the caller still waits after the sticky timeout.
      long waits = Context.current().getDeadline().timeRemaining(TimeUnit.MILLISECONDS);
      if (anotherWorkerRuns && waits > TaskQueues.STICKY_TIMEOUT.toMillis()) {
        answer.onNext(
            QueryWorkflowResponse.newBuilder()
                .setQueryResult(
                    DefaultDataConverter.STANDARD_INSTANCE.toPayloads("waiting").orElseThrow())
                .build());
        answer.onCompleted();
      }
    }
  }

  @BeforeEach
  void start() throws IOException {
    server =
        InProcessServerBuilder.forName(name)
            .directExecutor()
            .addService(new Overloaded())
            .build()
            .start();
    connect(new TemporalTimeouts(Duration.ofSeconds(2), Duration.ofSeconds(2)));
  }

  private void connect(TemporalTimeouts timeouts) {
    stubs =
        WorkflowServiceStubs.newServiceStubs(
            timeouts.applyTo(
                WorkflowServiceStubsOptions.newBuilder()
                    .setChannel(InProcessChannelBuilder.forName(name).directExecutor().build())));
    run =
        WorkflowClient.newInstance(
                stubs, timeouts.applyTo(WorkflowClientOptions.newBuilder(), timer))
            .newUntypedWorkflowStub("run");
    // Classes are loaded now, and not within a call whose tries are counted.
    while (catchRuntimeException(() -> run.signal("first")) != null) {
      Thread.onSpinWait();
    }
    received.clear();
  }

  private void disconnect() {
    stubs.shutdownNow();
    stubs.getRawChannel().shutdownNow();
  }

  @AfterEach
  void stop() {
    disconnect();
    server.shutdownNow();
    timer.shutdownNow();
  }

  @Test
  void aCallThatTimesOutIsSentAgainUnderTheSameRequestId() {
    unanswered = 1;
    run.signal("approve");
    assertThat(received).hasSize(2).doesNotContain("");
    assertThat(Set.copyOf(received)).hasSize(1);
  }

  @Test
  void aServerThatNeverAnswersIsReportedAsATimeout() {
    unanswered = Integer.MAX_VALUE;
    RunbookException failure =
        TemporalFailures.ofServer(catchRuntimeException(() -> run.signal("approve")), "run");
    assertThat(failure.error()).isEqualTo(RunbookError.TEMPORAL_UNREACHABLE);
    assertThat(failure).hasMessageContaining("timed out").hasMessageNotContaining("start it");
    assertThat(failure.text().in(Locale.JAPANESE)).contains("タイムアウト");
  }

  @Test
  void aQueryThatNoWorkerAnswersIsNotSentAgain() {
    RuntimeException failure = catchRuntimeException(() -> run.query("view", String.class));
    assertThat(TemporalFailures.ofWorker(failure, "run", Text.literal("no worker")).error())
        .isEqualTo(RunbookError.NO_WORKER);
    assertThat(received).hasSizeLessThan(2);
  }

  @Test
  void aQueryForAWorkerThatHasJustDiedIsAnsweredByAnother() {
    disconnect();
    connect(TemporalTimeouts.STANDARD);
    anotherWorkerRuns = true;
    assertThat(run.query("view", String.class)).isEqualTo("waiting");
  }
}
