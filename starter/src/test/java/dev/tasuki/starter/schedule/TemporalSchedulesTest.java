package dev.tasuki.starter.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.temporal.api.workflowservice.v1.DescribeScheduleRequest;
import io.temporal.api.workflowservice.v1.DescribeScheduleResponse;
import io.temporal.api.workflowservice.v1.GetSystemInfoRequest;
import io.temporal.api.workflowservice.v1.GetSystemInfoResponse;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class TemporalSchedulesTest {
  /** Answers as Temporal does while somebody else asks about a schedule that it has just made. */
  private static final class BusyOnce extends WorkflowServiceGrpc.WorkflowServiceImplBase {
    private final AtomicBoolean busy = new AtomicBoolean(true);

    @Override
    public void getSystemInfo(
        GetSystemInfoRequest request, StreamObserver<GetSystemInfoResponse> answer) {
      answer.onNext(GetSystemInfoResponse.getDefaultInstance());
      answer.onCompleted();
    }

    @Override
    public void describeSchedule(
        DescribeScheduleRequest request, StreamObserver<DescribeScheduleResponse> answer) {
      if (busy.getAndSet(false)) {
        answer.onError(
            Status.RESOURCE_EXHAUSTED
                .withDescription("consistent query buffer is full")
                .asException());
        return;
      }
      answer.onNext(DescribeScheduleResponse.getDefaultInstance());
      answer.onCompleted();
    }
  }

  @Test
  void aScheduleThatIsBusyIsAskedAgain() throws IOException {
    String name = InProcessServerBuilder.generateName();
    Server server = InProcessServerBuilder.forName(name).addService(new BusyOnce()).build().start();
    ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
    WorkflowServiceStubs stubs =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder().setChannel(channel).build());
    TasukiConfiguration defaults =
        ConfigurationReader.read(Path.of("tasuki.yml"), "", new TreeMap<>(), _ -> {})
            .configuration()
            .orElseThrow();
    try {
      assertThat(new TemporalSchedules(stubs, defaults).describe("new")).isPresent();
    } finally {
      stubs.shutdownNow();
      channel.shutdownNow();
      server.shutdownNow();
    }
  }
}
