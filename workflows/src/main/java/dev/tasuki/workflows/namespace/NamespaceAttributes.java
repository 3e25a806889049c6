package dev.tasuki.workflows.namespace;

import dev.tasuki.runs.view.RunAttribute;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.enums.v1.IndexedValueType;
import io.temporal.api.operatorservice.v1.ListSearchAttributesRequest;
import io.temporal.api.operatorservice.v1.OperatorServiceGrpc;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.api.workflowservice.v1.ListWorkflowExecutionsRequest;
import io.temporal.common.SearchAttributeKey;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The search attributes that a namespace had when its server was asked. */
public record NamespaceAttributes(SortedMap<String, IndexedValueType> types) {
  public NamespaceAttributes {
    types = Collections.unmodifiableSortedMap(new TreeMap<>(types));
  }

  /**
   * Asks the server; nothing is remembered. Where its operator API is closed, as on Temporal Cloud,
   * this has only the attributes of runs, found by searching with them.
   *
   * @throws StatusRuntimeException when it does not answer, has no such namespace, or lets this
   *     client neither ask nor search
   */
  public static NamespaceAttributes ask(WorkflowServiceStubs server, String namespace) {
    return fromAliases(server, namespace)
        .filter(found -> found.missing().isEmpty())
        .orElseGet(() -> fromOperatorApi(server, namespace));
  }

  /**
   * With an SQL store, attributes are aliases of columns such as {@code KeywordList01}. They are
   * read first because such a server (1.31) opens a connection to itself for each call of the
   * operator API, and does not close it.
   */
  private static Optional<NamespaceAttributes> fromAliases(
      WorkflowServiceStubs server, String namespace) {
    SortedMap<String, IndexedValueType> found = new TreeMap<>();
    try {
      server
          .blockingStub()
          .describeNamespace(DescribeNamespaceRequest.newBuilder().setNamespace(namespace).build())
          .getConfig()
          .getCustomSearchAttributeAliasesMap()
          .forEach((column, name) -> typeOfColumn(column).ifPresent(type -> found.put(name, type)));
      return Optional.of(new NamespaceAttributes(found));
    } catch (StatusRuntimeException e) {
      if (!isClosed(e.getStatus()) && e.getStatus().getCode() != Status.Code.NOT_FOUND) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private static Optional<IndexedValueType> typeOfColumn(String column) {
    String name = "IndexedValueType" + column.replaceFirst("\\d+$", "");
    return Arrays.stream(IndexedValueType.values())
        .filter(type -> type.name().replace("_", "").equalsIgnoreCase(name))
        .findFirst();
  }

  private static NamespaceAttributes fromOperatorApi(
      WorkflowServiceStubs server, String namespace) {
    try {
      return new NamespaceAttributes(
          new TreeMap<>(
              OperatorServiceGrpc.newBlockingStub(server.blockingStub().getChannel())
                  .listSearchAttributes(
                      ListSearchAttributesRequest.newBuilder().setNamespace(namespace).build())
                  .getCustomAttributesMap()));
    } catch (StatusRuntimeException e) {
      if (!isClosed(e.getStatus())) {
        throw e;
      }
      SortedMap<String, IndexedValueType> found = new TreeMap<>();
      for (RunAttribute attribute : RunAttribute.values()) {
        if (searches(server, namespace, attribute)) {
          found.put(attribute.word(), typeOf(attribute));
        }
      }
      return new NamespaceAttributes(found);
    }
  }

  /** Whether this is how a server says that the operator API is not for this client. */
  static boolean isClosed(Status status) {
    return switch (status.getCode()) {
      case PERMISSION_DENIED, UNAUTHENTICATED, UNIMPLEMENTED -> true;
      default -> false;
    };
  }

  private static boolean searches(
      WorkflowServiceStubs server, String namespace, RunAttribute attribute) {
    try {
      var _ =
          server
              .blockingStub()
              .listWorkflowExecutions(
                  ListWorkflowExecutionsRequest.newBuilder()
                      .setNamespace(namespace)
                      .setPageSize(1)
                      .setQuery(attribute.word() + " = 'probe'")
                      .build());
      return true;
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.INVALID_ARGUMENT) {
        return false;
      }
      throw e;
    }
  }

  /** Those of runs that the namespace lacks, or has with another type. */
  public List<RunAttribute> missing() {
    return Arrays.stream(RunAttribute.values()).filter(attribute -> !has(attribute)).toList();
  }

  /** Whether it has this one, with its type. */
  public boolean has(SearchAttributeKey<?> key) {
    return types.get(key.getName()) == key.getValueType();
  }

  /** Whether it has this one, with its type. */
  public boolean has(RunAttribute attribute) {
    return types.get(attribute.word()) == typeOf(attribute);
  }

  /** The type by which an attribute is added to a namespace. */
  public static IndexedValueType typeOf(RunAttribute attribute) {
    return switch (attribute) {
      case TAGS -> IndexedValueType.INDEXED_VALUE_TYPE_KEYWORD_LIST;
    };
  }
}
