package dev.tasuki.bench.installation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.run.RunTags;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Runs in a sandbox that one user has started, and that wait for the approval of another. */
final class OpenRuns implements AutoCloseable {
  static final String ASKED = "Set item-";

  private static final String RUNBOOK =
      """
      runbook: parked
      title: Wait for approval
      category: node
      owner: "@sre-oncall"
      target: cluster
      parameters: { item: { type: name }, node: { type: name } }
      steps:
        - id: aside
          gate: Set ${params.item} aside?
          action: kubernetes.cordon
          with: { node: "${params.node}" }
      """;
  private static final String LOCK = "lock: item/${params.item}\n";
  private static final String TEMPORARY = "temporary: ${params.item} is set aside\n";
  private static final int RUNS_FOR_A_MEASURE = 5;
  private static final String WAITING =
      "ExecutionStatus = 'Running' AND %s = '%s'"
          .formatted(RunTags.KEY.getName(), RunTags.tag(RunState.WAITING));
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int AT_ONCE = 8;

  /** More would compete for the worker until their steps time out. */
  private static final int BATCH = 50;

  private final Sandbox sandbox;
  private final WorkflowServiceStubs temporal;
  private final String node;
  private final boolean locking;
  private final List<String> ids = new ArrayList<>();
  private int started;

  /**
   * Adds their runbook to the sandbox, for the applications that start after this.
   *
   * @param locking whether each run holds a lock of its own, and every fifth has a temporary
   *     measure
   */
  OpenRuns(Sandbox sandbox, boolean locking) throws IOException {
    this.sandbox = sandbox;
    this.locking = locking;
    this.node = sandbox.makeNodeUnhealthy();
    Path folder = Files.createDirectory(sandbox.folder().resolve("bench-runbooks"));
    Files.writeString(folder.resolve("parked.yaml"), RUNBOOK + (locking ? LOCK : ""));
    if (locking) {
      Files.writeString(
          folder.resolve("parked-measure.yaml"),
          RUNBOOK.replace("parked", "parked-measure") + LOCK + TEMPORARY);
    }
    sandbox.configure(yaml ->
        yaml.replace("runbooks: []", "runbooks: [" + Json.write(folder.toString()) + "]")
                .replace("expires: 1h", "expires: 24h")
            + "console: {}\n");
    this.temporal =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder().setTarget(sandbox.temporalAddress()).build());
  }

  /** Runs that post to Slack would keep the worker busy for as long as its rate limit says. */
  static String withoutSlack(String yaml) {
    return yaml.replaceFirst("\nslack:\n(  .*\n)+", "\n");
  }

  /** The oldest first. */
  List<String> ids() {
    return List.copyOf(ids);
  }

  /**
   * Starts runs until so many wait.
   *
   * @param cluster of the run with a number
   */
  void fill(int size, IntFunction<String> cluster) {
    while (ids.size() < size) {
      int before = ids.size();
      int count = Math.min(BATCH, size - before);
      ids.addAll(
          IntStream.range(started, started + count)
              .boxed()
              .gather(Gatherers.mapConcurrent(AT_ONCE, item -> start(item, cluster.apply(item))))
              .toList());
      started += count;
      awaitWaiting(before);
    }
    awaitWaiting(size);
    var _ = request(ids.getLast());
  }

  /** Starts one more, and gives its id once it asks. */
  String add() {
    ids.add(start(started++, sandbox.clusterName()));
    var _ = request(ids.getLast());
    return ids.getLast();
  }

  /** The oldest, which the caller is about to approve. */
  String takeOldest() {
    return ids.removeFirst();
  }

  /** The approval request of a run, as soon as it has one. */
  OpenApproval request(String id) {
    if (!Await.until(PATIENCE, () -> !view(id).open().approvals().isEmpty())) {
      throw new IllegalStateException(id + " does not ask: " + view(id).progress().now());
    }
    return view(id).open().approvals().getFirst();
  }

  RunView view(String id) {
    return sandbox.api().run(id, sandbox.person(DemoPerson.HANAKO)).view();
  }

  private void awaitWaiting(int least) {
    if (!Await.until(PATIENCE, () -> waiting() >= least)) {
      throw new IllegalStateException("%d of %d runs wait".formatted(waiting(), least));
    }
  }

  private long waiting() {
    return WorkflowClient.newInstance(temporal).countWorkflows(WAITING).getCount();
  }

  private String start(int item, String cluster) {
    StartRequest request =
        new StartRequest(
            locking && item % RUNS_FOR_A_MEASURE == 0 ? "parked-measure" : "parked",
            Optional.of(cluster),
            new TreeMap<>(Map.of("item", "item-" + item, "node", node)),
            Optional.of("execute"),
            Optional.of("it is measured"),
            Optional.empty());
    StarterApi.Answer answer =
        sandbox.api().post("/api/v1/runs", sandbox.person(DemoPerson.TARO), Json.write(request));
    if (answer.status() != 202) {
      throw new IllegalStateException("a run does not start: " + answer.body());
    }
    return Json.read(answer.body(), JsonNode.class).path("id").asText();
  }

  @Override
  public void close() {
    temporal.shutdownNow();
  }
}
