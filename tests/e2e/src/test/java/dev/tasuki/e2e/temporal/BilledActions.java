package dev.tasuki.e2e.temporal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.processes.Await;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Counts what Temporal Cloud would bill, as "Cost in Actions" of the manual describes it. */
final class BilledActions {
  private BilledActions() {}

  /** So far, by kind: the events of all histories, and the calls that leave no event. */
  static SortedMap<String, Long> of(SecuredServer server) {
    SortedMap<String, Long> counts = new TreeMap<>();
    WorkflowServiceStubs stubs =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder().setTarget(server.openAddress()).build());
    try {
      WorkflowClient client =
          WorkflowClient.newInstance(
              stubs,
              WorkflowClientOptions.newBuilder().setNamespace(SecuredServer.NAMESPACE).build());
      client
          .listExecutions("")
          .map(one -> one.getExecution())
          .flatMap(
              one -> client.fetchHistory(one.getWorkflowId(), one.getRunId()).getEvents().stream())
          .filter(BilledActions::isBilled)
          .forEach(event -> counts.merge(event.getEventType().name(), 1L, Long::sum));
    } finally {
      stubs.shutdownNow();
    }
    String metrics = metrics(server);
    counts.put("queries", requests(metrics, "QueryWorkflow"));
    counts.put("heartbeats", requests(metrics, "RecordActivityTaskHeartbeat"));
    return counts;
  }

  /**
   * The counts once the applications have made their first reads. Those follow their readiness by
   * up to a round of 10 s.
   */
  static SortedMap<String, Long> afterTheStart(SecuredServer server) {
    SortedMap<String, Long> counts = new TreeMap<>();
    boolean settled =
        Await.until(
            Duration.ofMinutes(1),
            () -> {
              counts.putAll(of(server));
              Await.pause(Duration.ofSeconds(20));
              return since(counts, server).isEmpty();
            });
    assertThat(settled).as("the counts stop growing: %s", counts).isTrue();
    return counts;
  }

  /** What has been added since; kinds without a change are left out. */
  static SortedMap<String, Long> since(SortedMap<String, Long> before, SecuredServer server) {
    SortedMap<String, Long> added = of(server);
    before.forEach((kind, count) -> added.merge(kind, -count, Long::sum));
    added.values().removeIf(count -> count == 0);
    return added;
  }

  /** A child counts twice, in both histories. Every marker counts, though Cloud bills fewer. */
  private static boolean isBilled(HistoryEvent event) {
    return switch (event.getEventType()) {
      case EVENT_TYPE_WORKFLOW_EXECUTION_STARTED,
          EVENT_TYPE_START_CHILD_WORKFLOW_EXECUTION_INITIATED,
          EVENT_TYPE_ACTIVITY_TASK_SCHEDULED,
          EVENT_TYPE_TIMER_STARTED,
          EVENT_TYPE_WORKFLOW_EXECUTION_SIGNALED,
          EVENT_TYPE_WORKFLOW_EXECUTION_UPDATE_ACCEPTED,
          EVENT_TYPE_UPSERT_WORKFLOW_SEARCH_ATTRIBUTES,
          EVENT_TYPE_MARKER_RECORDED ->
          true;
      default -> false;
    };
  }

  private static long requests(String metrics, String operation) {
    return Pattern.compile("(?m)^service_requests\\{(.*)} (\\d+)$")
        .matcher(metrics)
        .results()
        .filter(series -> series.group(1).contains("operation=\"" + operation + "\""))
        .filter(series -> series.group(1).contains("service_name=\"frontend\""))
        .mapToLong(series -> Long.parseLong(series.group(2)))
        .sum();
  }

  private static String metrics(SecuredServer server) {
    try (InputStream in = URI.create(server.metrics()).toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
