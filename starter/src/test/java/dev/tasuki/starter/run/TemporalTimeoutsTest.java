package dev.tasuki.starter.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchRuntimeException;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.message.Text;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** On a server that leaves calls unanswered, as an overloaded one does. */
final class TemporalTimeoutsTest {
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private volatile int unanswered;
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
    }
  }

  @BeforeEach
  void connect() throws IOException {
    String name = InProcessServerBuilder.generateName();
    server =
        InProcessServerBuilder.forName(name)
            .directExecutor()
            .addService(new Overloaded())
            .build()
            .start();
    TemporalTimeouts timeouts = new TemporalTimeouts(Duration.ofSeconds(2));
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

  @AfterEach
  void stop() {
    stubs.shutdownNow();
    stubs.getRawChannel().shutdownNow();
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
}
