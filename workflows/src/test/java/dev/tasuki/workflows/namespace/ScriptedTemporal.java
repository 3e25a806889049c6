package dev.tasuki.workflows.namespace;

import com.google.protobuf.Duration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.workflows.namespace.connection.TemporalConnection;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.temporal.api.enums.v1.IndexedValueType;
import io.temporal.api.namespace.v1.NamespaceConfig;
import io.temporal.api.operatorservice.v1.AddSearchAttributesRequest;
import io.temporal.api.operatorservice.v1.AddSearchAttributesResponse;
import io.temporal.api.operatorservice.v1.ListSearchAttributesRequest;
import io.temporal.api.operatorservice.v1.ListSearchAttributesResponse;
import io.temporal.api.operatorservice.v1.OperatorServiceGrpc.OperatorServiceImplBase;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.api.workflowservice.v1.DescribeNamespaceResponse;
import io.temporal.api.workflowservice.v1.GetSystemInfoRequest;
import io.temporal.api.workflowservice.v1.GetSystemInfoResponse;
import io.temporal.api.workflowservice.v1.ListWorkflowExecutionsRequest;
import io.temporal.api.workflowservice.v1.ListWorkflowExecutionsResponse;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc.WorkflowServiceImplBase;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** A frontend of Temporal that refuses what a real one refuses only to some, or when it is full. */
final class ScriptedTemporal implements AutoCloseable {
  private final Map<String, IndexedValueType> attributes = new ConcurrentHashMap<>();
  private final Server server;
  private final WorkflowServiceStubs stubs;
  private volatile Optional<Status> refusal = Optional.empty();
  private volatile boolean listing = true;
  private volatile long retentionSeconds = 30L * 24 * 60 * 60;

  ScriptedTemporal() throws IOException {
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(new Workflows())
            .addService(new Operator())
            .build()
            .start();
    stubs =
        WorkflowServiceStubs.newServiceStubs(
            TemporalConnection.options(
                    place("runs"), Secrets.of(Map.of()), Outbound.UNSET, InstantSource.system())
                .build());
  }

  private TemporalSettings place(String namespace) {
    return new TemporalSettings("127.0.0.1:" + server.getPort(), namespace);
  }

  /** Only {@code runs} is there. */
  Namespace namespace(String name) {
    return new Namespace(stubs, place(name));
  }

  /** From now on nothing can be added. */
  void refuseToAdd(Status status) {
    refusal = Optional.of(status);
  }

  /** As Temporal Cloud does. */
  void closeOperatorApi() {
    listing = false;
    refuseToAdd(Status.PERMISSION_DENIED.withDescription("Request unauthorized."));
  }

  /** The namespace {@code runs}, under an address of Temporal Cloud that nothing connects to. */
  Namespace onCloud() {
    return new Namespace(stubs, new TemporalSettings("runs.a1b2c.tmprl.cloud:7233", "runs"));
  }

  void keep(java.time.Duration retention) {
    retentionSeconds = retention.toSeconds();
  }

  Map<String, IndexedValueType> attributes() {
    return attributes;
  }

  @Override
  public void close() {
    stubs.shutdownNow();
    server.shutdownNow();
  }

  private static <T> void answer(StreamObserver<T> to, T answer) {
    to.onNext(answer);
    to.onCompleted();
  }

  private final class Workflows extends WorkflowServiceImplBase {
    /** What every client asks first. */
    @Override
    public void getSystemInfo(
        GetSystemInfoRequest request, StreamObserver<GetSystemInfoResponse> to) {
      answer(to, GetSystemInfoResponse.getDefaultInstance());
    }

    @Override
    public void listWorkflowExecutions(
        ListWorkflowExecutionsRequest request, StreamObserver<ListWorkflowExecutionsResponse> to) {
      if (attributes.containsKey(request.getQuery().replaceFirst(" .*", ""))) {
        answer(to, ListWorkflowExecutionsResponse.getDefaultInstance());
      } else {
        to.onError(
            Status.INVALID_ARGUMENT
                .withDescription("invalid search attribute")
                .asRuntimeException());
      }
    }

    @Override
    public void describeNamespace(
        DescribeNamespaceRequest request, StreamObserver<DescribeNamespaceResponse> to) {
      if (!request.getNamespace().equals("runs")) {
        to.onError(Status.NOT_FOUND.asRuntimeException());
        return;
      }
      answer(
          to,
          DescribeNamespaceResponse.newBuilder()
              .setConfig(
                  NamespaceConfig.newBuilder()
                      .setWorkflowExecutionRetentionTtl(
                          Duration.newBuilder().setSeconds(retentionSeconds)))
              .build());
    }
  }

  private final class Operator extends OperatorServiceImplBase {
    @Override
    public void listSearchAttributes(
        ListSearchAttributesRequest request, StreamObserver<ListSearchAttributesResponse> to) {
      if (!listing) {
        to.onError(refusal.orElseThrow().asRuntimeException());
        return;
      }
      answer(
          to, ListSearchAttributesResponse.newBuilder().putAllCustomAttributes(attributes).build());
    }

    @Override
    public void addSearchAttributes(
        AddSearchAttributesRequest request, StreamObserver<AddSearchAttributesResponse> to) {
      if (refusal.isPresent()) {
        to.onError(refusal.get().asRuntimeException());
        return;
      }
      attributes.putAll(request.getSearchAttributesMap());
      answer(to, AddSearchAttributesResponse.getDefaultInstance());
    }
  }
}
