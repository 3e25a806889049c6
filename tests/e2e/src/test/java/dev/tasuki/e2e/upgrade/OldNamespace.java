package dev.tasuki.e2e.upgrade;

import io.temporal.api.enums.v1.IndexedValueType;
import io.temporal.api.operatorservice.v1.AddSearchAttributesRequest;
import io.temporal.api.operatorservice.v1.ListSearchAttributesRequest;
import io.temporal.api.operatorservice.v1.OperatorServiceGrpc;
import io.temporal.api.operatorservice.v1.RemoveSearchAttributesRequest;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The namespace as it was set up for the first release: the ten search attributes that it wants,
 * which fill it, and none of today's.
 */
final class OldNamespace {
  private static final String NAMESPACE = "default";
  private static final List<String> WANTED =
      List.of(
          "RunbookId",
          "Category",
          "Target",
          "Account",
          "Mode",
          "RunState",
          "Severity",
          "IncidentId",
          "Requester",
          "Environment");

  private OldNamespace() {}

  /**
   * Makes it of the one that the sandbox has.
   *
   * @param address {@code host:port} of Temporal
   */
  static void make(String address) {
    WorkflowServiceStubs stubs =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder()
                .setSystemInfoTimeout(Duration.ofMinutes(1))
                .setTarget(address)
                .build());
    try {
      OperatorServiceGrpc.OperatorServiceBlockingStub operator =
          OperatorServiceGrpc.newBlockingStub(stubs.blockingStub().getChannel());
      Set<String> there =
          operator
              .listSearchAttributes(
                  ListSearchAttributesRequest.newBuilder().setNamespace(NAMESPACE).build())
              .getCustomAttributesMap()
              .keySet();
      Set<String> others = new TreeSet<>(there);
      WANTED.forEach(others::remove);
      if (!others.isEmpty()) {
        var _ =
            operator.removeSearchAttributes(
                RemoveSearchAttributesRequest.newBuilder()
                    .setNamespace(NAMESPACE)
                    .addAllSearchAttributes(others)
                    .build());
      }
      for (String name : WANTED) {
        if (!there.contains(name)) {
          var _ =
              operator.addSearchAttributes(
                  AddSearchAttributesRequest.newBuilder()
                      .setNamespace(NAMESPACE)
                      .putSearchAttributes(name, IndexedValueType.INDEXED_VALUE_TYPE_KEYWORD)
                      .build());
        }
      }
    } finally {
      stubs.shutdownNow();
    }
  }
}
