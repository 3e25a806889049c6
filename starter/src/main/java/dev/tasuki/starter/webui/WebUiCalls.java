package dev.tasuki.starter.webui;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.api.enums.v1.TaskQueueType;
import io.temporal.api.operatorservice.v1.ListSearchAttributesRequest;
import io.temporal.api.operatorservice.v1.OperatorServiceGrpc;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.api.workflowservice.v1.DescribeNamespaceResponse;
import io.temporal.api.workflowservice.v1.DescribeTaskQueueRequest;
import io.temporal.api.workflowservice.v1.GetClusterInfoRequest;
import io.temporal.api.workflowservice.v1.GetSystemInfoRequest;
import io.temporal.api.workflowservice.v1.ListNamespacesResponse;
import io.temporal.api.workflowservice.v1.QueryWorkflowRequest;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc.WorkflowServiceBlockingStub;
import io.temporal.client.WorkflowClient;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The calls of Temporal's HTTP API that the Web UI gets. No request is passed on: each call is
 * built here, so one that is not listed cannot reach Temporal.
 */
@Singleton
@WebUiServed
final class WebUiCalls {
  private static final int PATIENCE_SECONDS = 10;

  private final WorkflowClient client;
  private final String namespace;
  private final WebUiFiles files;
  private final VisibleRuns list;
  private final VisibleHistories histories;

  WebUiCalls(
      WorkflowClient client, WebUiFiles files, VisibleRuns list, VisibleHistories histories) {
    this.client = client;
    this.namespace = client.getOptions().getNamespace();
    this.files = files;
    this.list = list;
    this.histories = histories;
  }

  /** Answers a GET of the path below {@code /api/v1}, with JSON. */
  String read(Visit visit, List<String> path) {
    return path.equals(List.of("settings")) ? files.settings() : json(message(visit, path));
  }

  /** Answers the only POST that changes nothing. */
  String query(Visit visit, List<String> path, byte[] body) {
    if (!shape(path).equals("namespaces/*/workflows/*/query/*")) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("web-ui.only-reads"));
    }
    QueryWorkflowRequest.Builder asked = QueryWorkflowRequest.newBuilder();
    try {
      JsonFormat.parser()
          .ignoringUnknownFields()
          .merge(new String(body, StandardCharsets.UTF_8), asked);
    } catch (InvalidProtocolBufferException e) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("web-ui.invalid-query"), e);
    }
    if (asked.getQuery().getQueryArgs().getPayloadsCount() > 0) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("web-ui.invalid-query"));
    }
    return json(
        histories.query(visit.person(), path.get(3), asked.getExecution().getRunId(), path.get(5)));
  }

  private Message message(Visit visit, List<String> path) {
    Person person = visit.person();
    FormValues query = visit.query();
    return switch (shape(path)) {
      case "cluster-info" -> temporal().getClusterInfo(GetClusterInfoRequest.getDefaultInstance());
      case "system-info" -> temporal().getSystemInfo(GetSystemInfoRequest.getDefaultInstance());
      case "namespaces" -> ListNamespacesResponse.newBuilder().addNamespaces(described()).build();
      case "namespaces/*" -> described();
      case "namespaces/*/search-attributes" -> searchAttributes();
      case "namespaces/*/task-queues/*" -> pollers(path.get(3), query.get("taskQueueType"));
      case "namespaces/*/workflows" -> list.page(person, query);
      case "namespaces/*/workflow-count" -> list.count(person, query.get("query"));
      case "namespaces/*/workflows/*" -> histories.describe(person, path.get(3), query);
      case "namespaces/*/workflows/*/history" -> histories.events(person, path.get(3), query);
      case "namespaces/*/workflows/*/history-reverse" ->
          histories.latestEvents(person, path.get(3), query);
      default -> throw notShown();
    };
  }

  /** The path with a star for every second part, which is a name. */
  private String shape(List<String> path) {
    if (path.contains("") || (path.size() > 1 && !path.get(1).equals(namespace))) {
      throw notShown();
    }
    StringBuilder shape = new StringBuilder(path.getFirst());
    for (int i = 1; i < path.size(); i++) {
      shape.append('/').append(i % 2 == 1 ? "*" : path.get(i));
    }
    if (path.size() != shape.toString().split("/", -1).length) {
      throw notShown();
    }
    return shape.toString();
  }

  private static RunbookException notShown() {
    return new RunbookException(RunbookError.RUN_UNKNOWN, Text.of("web-ui.only-runs"));
  }

  private DescribeNamespaceResponse described() {
    return temporal()
        .describeNamespace(DescribeNamespaceRequest.newBuilder().setNamespace(namespace).build());
  }

  private Message searchAttributes() {
    return OperatorServiceGrpc.newBlockingStub(client.getWorkflowServiceStubs().getRawChannel())
        .withDeadlineAfter(PATIENCE_SECONDS, TimeUnit.SECONDS)
        .listSearchAttributes(
            ListSearchAttributesRequest.newBuilder().setNamespace(namespace).build());
  }

  private Message pollers(String queue, String type) {
    return temporal()
        .describeTaskQueue(
            DescribeTaskQueueRequest.newBuilder()
                .setNamespace(namespace)
                .setTaskQueue(TaskQueue.newBuilder().setName(queue))
                .setTaskQueueType(
                    type.equals("2")
                        ? TaskQueueType.TASK_QUEUE_TYPE_ACTIVITY
                        : TaskQueueType.TASK_QUEUE_TYPE_WORKFLOW)
                .build());
  }

  private WorkflowServiceBlockingStub temporal() {
    return client.getWorkflowServiceStubs().blockingStub();
  }

  private static String json(Message message) {
    try {
      return JsonFormat.printer().omittingInsignificantWhitespace().print(message);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("no JSON for " + message.getDescriptorForType().getName(), e);
    }
  }
}
