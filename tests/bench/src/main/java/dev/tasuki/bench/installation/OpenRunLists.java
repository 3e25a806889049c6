package dev.tasuki.bench.installation;

import dev.tasuki.bench.Measurements;
import dev.tasuki.harness.ConsoleVisitor;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.slack.Gestures;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Gatherers;

/**
 * What the console's pages, the lists of locks and of temporary measures, and Slack's home cost
 * while many runs are open. Each run holds a lock of its own and waits for the reader's approval.
 */
public final class OpenRunLists {
  /** After this, the inbox has only the listing that the starter renews by itself. */
  private static final Duration FORGOTTEN = Duration.ofSeconds(31);

  private static final int WARM = 3;
  private static final int READERS = 8;

  /** Makes one request, and gives its answer. */
  private interface Visit {
    String make(int round) throws IOException, InterruptedException;
  }

  private final Sandbox sandbox;
  private final CountingProxy proxy;
  private final PrintStream out;
  private final List<String> runs;

  private OpenRunLists(Sandbox sandbox, CountingProxy proxy, PrintStream out, List<String> runs) {
    this.sandbox = sandbox;
    this.proxy = proxy;
    this.out = out;
    this.runs = runs;
  }

  /** Starts the applications of the sandbox, and measures with so many open runs. */
  public static void print(Sandbox sandbox, int rounds, int size, PrintStream out)
      throws IOException, InterruptedException {
    sandbox.slack().fake().waitLonger();
    out.println("| open runs | request | ms | calls to Temporal | which |");
    out.println("| --- | --- | --- | --- | --- |");
    try (OpenRuns open = new OpenRuns(sandbox, true);
        CountingProxy proxy = new CountingProxy(sandbox.temporalAddress())) {
      String whole = Files.readString(sandbox.configuration());
      sandbox.configure(OpenRuns::withoutSlack);
      sandbox.startWorker();
      sandbox.startStarter();
      open.fill(size, _ -> sandbox.clusterName());
      open.ids().forEach(open::request);
      sandbox.killStarter();
      sandbox.configure(_ -> whole.replace(sandbox.temporalAddress(), proxy.address()));
      sandbox.startStarter();
      new OpenRunLists(sandbox, proxy, out, open.ids()).measure(rounds);
    }
  }

  private void measure(int rounds) throws IOException, InterruptedException {
    Gestures slack = sandbox.slack().fake().as(sandbox.person(DemoPerson.HANAKO).slackUser());
    String waiting = "Waiting for you: " + runs.size();
    Visit locks = _ -> get("/api/v1/locks");
    Visit measures = _ -> get("/api/v1/temporary");
    coldRow("`locks`, a new starter's first request", 1, Duration.ZERO, locks, OpenRuns.ASKED);
    row("`locks`", rounds * 3, Duration.ZERO, locks, OpenRuns.ASKED);
    row("`temporary`", rounds * 3, Duration.ZERO, measures, OpenRuns.ASKED);
    row(
        "`temporary`, %d readers at once".formatted(READERS),
        rounds * 3,
        Duration.ZERO,
        _ -> getAtOnce("/api/v1/temporary"),
        OpenRuns.ASKED);
    try (ConsoleVisitor console = new ConsoleVisitor(sandbox, DemoPerson.HANAKO)) {
      Visit inbox = _ -> console.page("/console");
      // Old and new runs in turn: a worker has to replay those that have left its cache.
      Visit run = round -> console.page("/console/runs/" + runs.get(round * 397 % runs.size()));
      row("run page", rounds * 3, Duration.ZERO, run, OpenRuns.ASKED);
      row("inbox, reloaded", rounds * 3, Duration.ZERO, inbox, "/console/runs/parked");
      row("inbox, first reader", 1, FORGOTTEN, inbox, "/console/runs/parked");
    }
    Visit home =
        _ -> {
          var _ = slack.command("");
          return slack.awaitWindow(waiting).json().toString();
        };
    row("Slack's home", rounds, Duration.ZERO, home, OpenRuns.ASKED);
  }

  private void row(String name, int rounds, Duration pause, Visit visit, String expected)
      throws IOException, InterruptedException {
    for (int round = 0; round < WARM; round++) {
      var _ = visit.make(rounds + round);
    }
    coldRow(name, rounds, pause, visit, expected);
  }

  /** The calls are those of the round with the fewest: a starter's periodic calls only add. */
  private void coldRow(String name, int rounds, Duration pause, Visit visit, String expected)
      throws IOException, InterruptedException {
    List<Double> millis = new ArrayList<>();
    List<List<String>> calls = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      Await.pause(pause);
      var _ = proxy.take();
      int number = round;
      Timed timed = () -> visit.make(number);
      millis.add(timed.millis(expected));
      calls.add(proxy.take());
    }
    List<String> fewest = Collections.min(calls, Comparator.comparingInt(List::size));
    String which = CountingProxy.byMethod(fewest);
    out.printf(
        "| %,d | %s | %s | %d | %s |%n",
        runs.size(), name, Measurements.of(millis).whole(), fewest.size(), which);
  }

  /** Ends when the last reader has its answer. */
  private String getAtOnce(String path) {
    List<String> answers =
        Collections.nCopies(READERS, path).stream()
            .gather(Gatherers.mapConcurrent(READERS, this::get))
            .distinct()
            .toList();
    if (answers.size() > 1) {
      throw new IllegalStateException("the readers got different answers: " + answers);
    }
    return answers.getFirst();
  }

  private String get(String path) {
    return sandbox.api().get(path, sandbox.person(DemoPerson.HANAKO)).body();
  }
}
