package dev.tasuki.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.sandbox.ConsoleVisitor;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.process.Await;
import dev.tasuki.sandbox.slack.Gestures;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * What the console's pages, the list of locks and Slack's home cost while many runs are open. Each
 * run holds a lock of its own and waits for the reader's approval.
 */
final class OpenRunLists {
  private static final String RUNBOOK =
      """
      runbook: parked
      title: Wait for approval
      category: node
      owner: "@sre-oncall"
      target: cluster
      lock: item/${params.item}
      parameters: { item: { type: name }, node: { type: name } }
      steps:
        - id: aside
          gate: Set ${params.item} aside?
          action: kubernetes.cordon
          with: { node: "${params.node}" }
      """;
  private static final String ASKED = "Set item-";
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  /** After this, the inbox has only the listing that the starter renews by itself. */
  private static final Duration FORGOTTEN = Duration.ofSeconds(31);

  private static final int AT_ONCE = 8;
  private static final int WARM = 3;

  /** Makes one request, and gives its answer. */
  private interface Visit {
    String make(int round) throws IOException, InterruptedException;
  }

  private final Sandbox sandbox;
  private final CountingProxy proxy;
  private final PrintStream out;
  private final String node;
  private final List<String> runs = new ArrayList<>();

  private OpenRunLists(Sandbox sandbox, CountingProxy proxy, PrintStream out) {
    this.sandbox = sandbox;
    this.proxy = proxy;
    this.out = out;
    this.node = sandbox.makeNodeUnhealthy();
  }

  /** Starts the applications of the sandbox, and measures at each size, the smallest first. */
  static void print(Sandbox sandbox, int rounds, List<Integer> sizes, PrintStream out)
      throws IOException, InterruptedException {
    Path folder = Files.createDirectory(sandbox.folder().resolve("bench-runbooks"));
    Files.writeString(folder.resolve("parked.yaml"), RUNBOOK);
    String yaml =
        Files.readString(sandbox.configuration())
            .replace("runbooks: []", "runbooks: [" + Json.write(folder.toString()) + "]");
    String whole = yaml.contains("\nconsole:") ? yaml : yaml + "console: {}\n";
    // Runs that post to Slack would keep the worker busy for as long as its rate limit says.
    String silent = whole.replaceFirst("\nslack:\n(  .*\n)+", "\n");
    sandbox.slack().fake().waitLonger();
    sandbox.configure(_ -> silent);
    sandbox.startWorker();
    out.println("| open runs | request | ms | calls to Temporal | which |");
    out.println("| --- | --- | --- | --- | --- |");
    try (CountingProxy proxy = new CountingProxy(sandbox.temporalAddress())) {
      OpenRunLists bench = new OpenRunLists(sandbox, proxy, out);
      for (int size : sizes) {
        sandbox.configure(_ -> silent);
        sandbox.startStarter();
        bench.park(size);
        sandbox.killStarter();
        sandbox.configure(_ -> whole.replace(sandbox.temporalAddress(), proxy.address()));
        sandbox.startStarter();
        bench.measure(rounds);
        sandbox.killStarter();
      }
    }
  }

  private void park(int size) {
    runs.addAll(
        IntStream.range(runs.size(), size)
            .boxed()
            .gather(Gatherers.mapConcurrent(AT_ONCE, this::start))
            .toList());
    int last = Math.ceilDiv(size, 100);
    int onLast = size - (last - 1) * 100;
    String path = "/api/v1/runs?state=waiting&page=" + last;
    if (!Await.until(PATIENCE, () -> Json.read(get(path), JsonNode.class).size() == onLast)) {
      throw new IllegalStateException("not all of %d runs wait: %s".formatted(size, get(path)));
    }
  }

  private String start(int item) {
    StartRequest request =
        new StartRequest(
            "parked",
            Optional.of(sandbox.clusterName()),
            new TreeMap<>(Map.of("item", "item-" + item, "node", node)),
            Optional.of("execute"),
            Optional.of("it is measured"),
            Optional.empty());
    StarterApi.Answer answer =
        sandbox.api().post("/api/v1/runs", sandbox.person(DemoPerson.TARO), Json.write(request));
    if (answer.status() != 202) {
      throw new IllegalStateException("a run does not start: " + answer.body());
    }
    String run = Json.read(answer.body(), JsonNode.class).path("id").asText();
    // So that the runs do not all compete for the worker, and none of their steps times out.
    if (!Await.until(PATIENCE, () -> asks(run))) {
      throw new IllegalStateException(run + " does not ask: " + get("/api/v1/runs/" + run));
    }
    return run;
  }

  private boolean asks(String run) {
    Await.pause(Duration.ofMillis(500));
    return get("/api/v1/runs/" + run).contains(ASKED);
  }

  private void measure(int rounds) throws IOException, InterruptedException {
    Gestures slack = sandbox.slack().fake().as(sandbox.person(DemoPerson.HANAKO).slackUser());
    String waiting = "Waiting for you: " + runs.size();
    try (ConsoleVisitor console = new ConsoleVisitor(sandbox, DemoPerson.HANAKO)) {
      Visit inbox = _ -> console.page("/console");
      // Old and new runs in turn: a worker has to replay those that have left its cache.
      Visit run = round -> console.page("/console/runs/" + runs.get(round * 397 % runs.size()));
      row("run page", rounds * 7, Duration.ZERO, run, ASKED);
      row("inbox, reloaded", rounds * 7, Duration.ZERO, inbox, "/console/runs/parked");
      row("inbox, first reader", rounds, FORGOTTEN, inbox, "/console/runs/parked");
    }
    row("`locks`", rounds, Duration.ZERO, _ -> get("/api/v1/locks"), ASKED);
    Visit home =
        _ -> {
          var _ = slack.command("");
          return slack.awaitWindow(waiting).json().toString();
        };
    row("Slack's home", rounds, Duration.ZERO, home, ASKED);
  }

  /** The calls are those of the round with the fewest: a starter's periodic calls only add. */
  private void row(String name, int rounds, Duration pause, Visit visit, String expected)
      throws IOException, InterruptedException {
    for (int round = 0; round < WARM; round++) {
      var _ = visit.make(rounds + round);
    }
    List<Double> millis = new ArrayList<>();
    List<List<String>> calls = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      Await.pause(pause);
      var _ = proxy.take();
      long began = System.nanoTime();
      String answer = visit.make(round);
      millis.add((System.nanoTime() - began) / 1e6);
      calls.add(proxy.take());
      if (!answer.contains(expected)) {
        throw new IllegalStateException("%s lacks \"%s\": %s".formatted(name, expected, answer));
      }
    }
    List<String> fewest = Collections.min(calls, Comparator.comparingInt(List::size));
    String which =
        fewest.stream()
            .distinct()
            .sorted()
            .map(method -> Collections.frequency(fewest, method) + " " + method)
            .collect(Collectors.joining(", "));
    out.printf(
        "| %,d | %s | %s | %d | %s |%n",
        runs.size(), name, Measurements.of(millis).whole(), fewest.size(), which);
  }

  private String get(String path) {
    return sandbox.api().get(path, sandbox.person(DemoPerson.HANAKO)).body();
  }
}
