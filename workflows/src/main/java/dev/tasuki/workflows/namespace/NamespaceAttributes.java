package dev.tasuki.workflows.namespace;

import dev.tasuki.runs.view.RunAttribute;
import io.temporal.api.enums.v1.IndexedValueType;
import io.temporal.api.operatorservice.v1.ListSearchAttributesRequest;
import io.temporal.api.operatorservice.v1.OperatorServiceGrpc;
import io.temporal.common.SearchAttributeKey;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The search attributes that a namespace had when its server was asked. */
public record NamespaceAttributes(SortedMap<String, IndexedValueType> types) {
  public NamespaceAttributes {
    types = Collections.unmodifiableSortedMap(new TreeMap<>(types));
  }

  /**
   * Asks the server; nothing is remembered.
   *
   * @throws io.grpc.StatusRuntimeException when it does not answer, has no such namespace, or does
   *     not let this client ask
   */
  public static NamespaceAttributes ask(WorkflowServiceStubs server, String namespace) {
    return new NamespaceAttributes(
        new TreeMap<>(
            OperatorServiceGrpc.newBlockingStub(server.blockingStub().getChannel())
                .listSearchAttributes(
                    ListSearchAttributesRequest.newBuilder().setNamespace(namespace).build())
                .getCustomAttributesMap()));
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
