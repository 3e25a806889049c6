package dev.tasuki.bench;

import dev.tasuki.bench.gitops.FaultyCommit;
import dev.tasuki.bench.installation.Commands;
import dev.tasuki.bench.installation.OpenRunLists;
import dev.tasuki.bench.installation.Sizes;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.workflows.run.RunbookWorkflow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measures, and writes Markdown: {@code tests/bench/run
 * [all|compare|parked|growth|server|cluster|alert] [rounds] [runs]}, {@code tests/bench/run
 * diagnosis|commands|git [rounds]}, {@code tests/bench/run lists|scale [rounds] [runs]}, {@code
 * tests/bench/run journal|journal-waits ROUNDS RUNS FOLDER [TEMPORAL]}, or {@code tests/bench/run
 * year RUNS FOLDER}.
 */
public final class BenchApplication {

  private static final List<Integer> AT_ONCE = List.of(1, 8, 64);
  private static final List<Integer> SIZES = List.of(500, 5000);
  private static final List<Integer> ITEMS = List.of(100, 1000);

  /** More would go on in a second execution, whose history alone would be counted. */
  private static final List<Integer> CHANGES = List.of(50, 250);

  private static final int PARKED = 2_000;
  private static final int OPEN = 100;
  private static final int TEN_TIMES = 10_000;
  private static final Instant YEAR = Instant.parse("2026-01-01T00:00:00Z");
  private static final Path HOME = Path.of(System.getProperty("tasuki.home", "."));

  private BenchApplication() {}

  /** What to measure, how many rounds, how many runs in a segment. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Locale.setDefault(Locale.ROOT);
    String what = arguments.length > 0 ? arguments[0] : "all";
    if (what.equals("year")) {
      System.out.println(
          JournalYear.write(Integer.parseInt(arguments[1]), Path.of(arguments[2]), YEAR));
      return;
    }
    int rounds = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 3;
    int runs = arguments.length > 2 ? Integer.parseInt(arguments[2]) : 64;
    RunbookWorkflow.warmUp();
    System.out.println(SignatureCost.text());
    switch (what) {
      case "compare", "changes" -> compare(rounds, runs);
      case "parked" -> parked();
      case "growth" -> growth();
      case "server", "cluster", "alert", "diagnosis" -> onRealParts(List.of(what), rounds, runs);
      case "lists" -> lists(rounds, arguments.length > 2 ? runs : OPEN);
      case "scale" -> scale(rounds, arguments.length > 2 ? runs : TEN_TIMES);
      case "commands" -> commands(rounds * 3);
      case "git" -> FaultyCommit.print(HOME, rounds, System.out);
      case "journal" ->
          System.out.println(
              JournalCost.table(
                  rounds, runs, Path.of(arguments[3]), Stream.of(arguments).skip(4).findFirst()));
      case "journal-waits" ->
          System.out.println(
              JournalCost.waits(
                  rounds, runs, Path.of(arguments[3]), Stream.of(arguments).skip(4).findFirst()));
      case "all" -> {
        compare(rounds, runs);
        parked();
        growth();
        onRealParts(List.of("server", "cluster", "alert"), rounds, runs);
      }
      default ->
          throw new IllegalArgumentException(
              "\"%s\" is no measurement; expected all, compare, parked, growth, server, cluster, alert, diagnosis, commands, git, lists, scale, journal, journal-waits or year"
                  .formatted(what));
    }
  }

  private static List<ComparedWorkflow> variants() {
    return List.of(
        new ByHand(),
        new ByRunbook("reads together", BenchRunbooks.compared()),
        new ByRunbook("each read needs the last", BenchRunbooks.chained()),
        new ByRunbook("five reads, five changes", BenchRunbooks.changing()));
  }

  private static void compare(int rounds, int runs) {
    Comparison comparison = new Comparison(Optional.empty(), variants());
    // So that the compiler is done before the first round.
    var _ = comparison.rows(4, runs, 4);
    System.out.print("In the JVM:\n\n" + Comparison.HEAD);
    for (int atOnce : AT_ONCE) {
      System.out.print(comparison.rows(rounds, runs, atOnce));
    }
    System.out.println();
  }

  private static void parked() {
    System.out.println(ParkedMemory.table(variants().subList(0, 2), PARKED));
  }

  private static void growth() {
    Growth steps = new Growth("steps", BenchRunbooks::steps, false);
    var _ = steps.table(List.of(250), 3);
    System.out.println(steps.table(SIZES, 3));
    Growth items = new Growth("items, 50 at once", count -> BenchRunbooks.items(count, 50), false);
    System.out.println(items.table(ITEMS, 3));
    Growth changes = new Growth("changes under one gate", BenchRunbooks::changes, true);
    System.out.println(changes.table(CHANGES, 3));
  }

  private static void lists(int rounds, int runs) throws IOException, InterruptedException {
    try (Sandbox sandbox = Sandbox.prepare(sandboxOptions())) {
      OpenRunLists.print(sandbox, rounds, runs, System.out);
    }
  }

  private static void scale(int rounds, int runs) throws IOException, InterruptedException {
    try (Sandbox sandbox = Sandbox.prepare(sandboxOptions())) {
      Sizes.print(HOME, sandbox, rounds, List.of(Math.ceilDiv(runs, 10), runs), System.out);
    }
  }

  private static void commands(int rounds) throws IOException, InterruptedException {
    try (Sandbox sandbox = Sandbox.prepare(sandboxOptions())) {
      Commands.print(HOME, sandbox, rounds, System.out);
    }
  }

  private static SandboxOptions sandboxOptions() {
    return SandboxOptions.quiet(HOME, HOME.resolve("tests/bench/target/sandbox"));
  }

  private static void onRealParts(List<String> parts, int rounds, int runs)
      throws IOException, InterruptedException {
    try (Sandbox sandbox = Sandbox.prepare(sandboxOptions().on(SandboxOptions.Cluster.REAL))) {
      if (parts.contains("server")) {
        onServer(sandbox, rounds, runs);
      }
      if (parts.contains("cluster")) {
        System.out.println(ClusterReads.table(sandbox, rounds * 7));
      }
      if (parts.contains("diagnosis")) {
        System.out.println(AlertToFinding.table(sandbox, rounds + 2));
      }
      if (parts.contains("alert")) {
        System.out.println(AlertToApprovalRequest.table(sandbox, rounds + 2));
      }
    }
  }

  /** A run costs the real server ten times as much, so there are fewer. */
  private static void onServer(Sandbox sandbox, int rounds, int runs) {
    try (Stage stage = Stage.on(sandbox.temporalAddress())) {
      Comparison comparison = new Comparison(Optional.of(stage), variants());
      var _ = comparison.rows(1, runs / 4 + 1, 4);
      System.out.print("On the real server:\n\n" + Comparison.HEAD);
      for (int atOnce : AT_ONCE) {
        System.out.print(comparison.rows(rounds, Math.max(atOnce, runs / 4), atOnce));
      }
      System.out.println();
    }
  }
}
