package dev.tasuki.bench.installation;

import dev.tasuki.bench.JournalYear;
import dev.tasuki.harness.ConsoleVisitor;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A whole installation at several sizes. For each 100 parked runs, it has a cluster, an account,
 * and 1,000 runs in last year's journal.
 */
public final class Sizes {
  private static final int RUNS_PER_CLUSTER = 100;
  private static final int JOURNALLED_PER_RUN = 10;
  private static final Pattern CLUSTER = Pattern.compile("(?<=\nclusters:\n)  [\\w-]+(:.*\n)");
  private static final Pattern ACCOUNT =
      Pattern.compile("(?<=\naccounts:\n)  [\\w-]+(:\n(?:    .*\n)+)");
  private static final Duration IDLE = Duration.ofMinutes(1);

  private final Path home;
  private final Sandbox sandbox;
  private final OpenRuns runs;
  private final int rounds;
  private final PrintStream out;
  private int size;

  private Sizes(Path home, Sandbox sandbox, OpenRuns runs, int rounds, PrintStream out) {
    this.home = home;
    this.sandbox = sandbox;
    this.runs = runs;
    this.rounds = rounds;
    this.out = out;
  }

  /** Measures at each number of parked runs, the smallest first. */
  public static void print(
      Path home, Sandbox sandbox, int rounds, List<Integer> sizes, PrintStream out)
      throws IOException, InterruptedException {
    try (OpenRuns runs = new OpenRuns(sandbox, false)) {
      String yaml = OpenRuns.withoutSlack(Files.readString(sandbox.configuration()));
      Sizes installation = new Sizes(home, sandbox, runs, rounds, out);
      out.println("| parked runs | measure | value |");
      out.println("| --- | --- | --- |");
      for (int size : sizes) {
        installation.grow(size, yaml);
        installation.measure();
      }
    }
  }

  private void grow(int to, String yaml) throws IOException {
    size = to;
    int targets = Math.ceilDiv(size, RUNS_PER_CLUSTER);
    String journal = journal();
    String many = copied(copied(yaml, CLUSTER, "cluster", targets), ACCOUNT, "account", targets);
    sandbox.configure(_ -> many.replaceFirst("\njournal: .*", Matcher.quoteReplacement(journal)));
    sandbox.startApplications();
    long began = System.nanoTime();
    int before = runs.ids().size();
    runs.fill(size, run -> "cluster-" + run % targets);
    row(
        "runs parked per second",
        "%.1f".formatted((size - before) * 1e9 / (System.nanoTime() - began)));
    memory("after parking");
    sandbox.endApplications();
  }

  /** The copies are the sandbox's one cluster or account under other names. */
  private static String copied(String yaml, Pattern first, String name, int count) {
    return first
        .matcher(yaml)
        .replaceFirst(found ->
            Matcher.quoteReplacement(
                IntStream.range(0, count)
                    .mapToObj(i ->
                        "  %s-%d%s"
                            .formatted(name, i, found.group(1))
                            .replace("123456789012", "%012d".formatted(i + 1)))
                    .collect(Collectors.joining("", found.group(), ""))));
  }

  /** Writes a year of journal, and gives the line of the configuration that goes on with it. */
  private String journal() throws IOException {
    Path folder = sandbox.folder().resolve("journal-" + size);
    var _ =
        JournalYear.write(
            size * JOURNALLED_PER_RUN, folder, Instant.now().minus(Duration.ofDays(365)));
    Path key =
        Files.writeString(sandbox.folder().resolve("bench-key"), JournalYear.KEYS.privateText());
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
    return "\njournal: { folder: %s, signing: { id: bench, key: %s }, verifying: [{ id: bench, public: %s }] }"
        .formatted(
            Json.write(folder.toString()),
            Json.write("file:" + key),
            Json.write(JournalYear.KEYS.publicText()));
  }

  private void measure() throws IOException, InterruptedException {
    time("the worker starts", 1, doing(sandbox::startWorker), "");
    time("the starter starts", 1, doing(sandbox::startStarter), "");
    DemoPerson reader = sandbox.person(DemoPerson.HANAKO);
    time("a run starts and asks", rounds, runs::add, "parked");
    time("`runs`", rounds, () -> sandbox.api().get("/api/v1/runs", reader).body(), "parked");
    try (ConsoleVisitor console = new ConsoleVisitor(sandbox, DemoPerson.HANAKO)) {
      time("the inbox", rounds, () -> console.page("/console"), "/console/runs/parked");
    }
    time("`temporary`", rounds, () -> sandbox.api().get("/api/v1/temporary", reader).body(), "[]");
    approvals(reader);
    memory("after these");
    String tasuki = home.resolve("tasuki").toString();
    String file = "--config=" + sandbox.configuration();
    time("`doctor`", 1, Timed.process(List.of(tasuki, "doctor", file)), "Temporal");
    sandbox.endApplications();
    idle();
  }

  /** Times approvals of the oldest runs, which the worker has to replay. */
  private void approvals(DemoPerson approver) throws IOException, InterruptedException {
    Timed approval =
        () -> {
          String run = runs.takeOldest();
          OpenApproval request = runs.request(run);
          var _ =
              sandbox.api().decide(run, approver, DecisionRequest.on(request, Verdict.APPROVE, ""));
          var _ = Await.until(IDLE, () -> runs.view(run).state().ended());
          return runs.view(run).state().word();
        };
    time("an old run is read, approved and ends", rounds, approval, "done");
  }

  private void idle() throws IOException {
    try (CountingProxy proxy = new CountingProxy(sandbox.temporalAddress())) {
      sandbox.configure(yaml -> yaml.replace(sandbox.temporalAddress(), proxy.address()));
      sandbox.startApplications();
      List<String> calls = proxy.allDuring(IDLE);
      row("calls in an idle minute", calls.size() + ": " + CountingProxy.byMethod(calls));
      sandbox.endApplications();
    }
  }

  private static Timed doing(Runnable what) {
    return () -> {
      what.run();
      return "";
    };
  }

  /** What is done several times is done once more before, to warm up. */
  private void time(String what, int times, Timed timed, String expected)
      throws IOException, InterruptedException {
    if (times > 1) {
      var _ = timed.millis(expected);
    }
    row(what + ", ms", timed.millis(times, expected).whole());
  }

  private void memory(String when) {
    List<String> sizes = new ArrayList<>();
    for (ChildProcess process : sandbox.processes()) {
      sizes.add(process.log().getFileName() + " " + (process.residentBytes() >> 20));
    }
    row("resident MB " + when, String.join(", ", sizes).replace(".log", ""));
  }

  private void row(String what, String value) {
    out.printf("| %,d | %s | %s |%n", size, what, value);
  }
}
