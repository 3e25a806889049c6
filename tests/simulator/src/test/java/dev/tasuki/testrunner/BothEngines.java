package dev.tasuki.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.runbook.testing.StepPath;
import dev.tasuki.runbook.testing.StepPaths;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.testrunner.result.CaseComparison;
import dev.tasuki.testrunner.result.CaseResult;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.regex.Pattern;

/** Runs a case in the simulation and on Temporal, and fails unless both come to the same. */
public final class BothEngines implements AutoCloseable {
  /** Parallel branches race on Temporal. The simulation must give one of the possible results. */
  private static final int MOST_RUNS = 5;

  /** Temporal chooses run ids at random, and its clock also counts the real time that passes. */
  private static final Pattern VARYING =
      Pattern.compile(
          "\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z|sha256:\\p{XDigit}+|\\p{XDigit}{8}-[\\p{XDigit}-]{27}");

  /** Durations are cut to seconds, and each {@code until} may end up to a second early. */
  private static final Duration ROUNDING = Duration.ofSeconds(5);

  private final TemporalRunner temporal = new TemporalRunner();

  /** Returns the result of the simulation. */
  public CaseResult play(PinnedRunbook runbook, RunbookTestCase test) {
    return play(runbook, test, StandardCatalogue.get());
  }

  CaseResult play(PinnedRunbook runbook, RunbookTestCase test, Catalogue catalogue) {
    if (test.alert().isPresent()) {
      return RunbookTestRunner.play(runbook, test, catalogue);
    }
    StepPaths paths = PreparedRunbook.of(runbook, test).paths();
    Observed simulated =
        new RunbookTestRun(runbook, test, catalogue, new SimulatedEngine(test.begins())).run();
    List<String> lines = lines(paths, test, simulated);
    for (int run = 1; ; run++) {
      long begin = System.nanoTime();
      Observed real = temporal.run(runbook, test, catalogue);
      Duration passed = Duration.ofNanos(System.nanoTime() - begin);

      Duration drift = passed.plus(ROUNDING);
      boolean asLong = simulated.took().minus(real.took()).abs().compareTo(drift) <= 0;
      if (run == MOST_RUNS || (asLong && lines.equals(lines(paths, test, real)))) {
        assertThat(lines)
            .as("the simulation of \"%s\"", test.name())
            .containsExactlyElementsOf(lines(paths, test, real));
        assertThat(simulated.took())
            .as("the duration of \"%s\"", test.name())
            .isCloseTo(real.took(), drift);
        return new CaseResult(test, simulated.view(), CaseComparison.of(test, simulated), passed);
      }
    }
  }

  /** All that a case can expect, and all that the reports and the coverage are made of. */
  private static List<String> lines(StepPaths paths, RunbookTestCase test, Observed seen) {
    List<String> lines = new ArrayList<>();
    CaseComparison.of(test, seen).forEach(finding -> lines.add(finding.toString()));
    lines.add("message " + seen.message());
    lines.add("ran " + seen.ran());
    lines.add("undone " + seen.undone());
    lines.add("finally " + seen.lastly());
    lines.add("asked " + seen.asked());
    // The test server fires timers of the same moment in any order.
    lines.add(
        "reads " + seen.reads().stream().filter(path -> isAwaited(paths, path)).sorted().toList());
    lines.add("failed rollbacks " + seen.failedRollbacks());
    seen.inputs().entrySet().stream()
        .filter(call -> isAwaited(paths, call.getKey()))
        .forEach(call -> lines.add("input " + call.getKey() + " " + Json.write(call.getValue())));
    seen.view()
        .ifPresent(view -> {
          lines.add("progress " + Json.write(view.progress()));
          lines.add("results " + Json.write(view.results()));
          view.steps().forEach(step -> lines.add("step " + line(paths, step)));
          view.changes().forEach(change -> lines.add("change " + Json.write(change)));
          view.answers().forEach(answer -> lines.add("answer " + Json.write(answer)));
        });
    return lines.stream().map(line -> VARYING.matcher(line).replaceAll("…")).toList();
  }

  /**
   * How far a child with {@code wait: false} reads before its parent ends is a race on Temporal.
   */
  private static boolean isAwaited(StepPaths paths, String path) {
    return paths.all().stream()
        .filter(one -> one.step().orElse(null) instanceof Step.Run run && !run.await())
        .noneMatch(child -> StepPaths.pattern(path).startsWith(child.pattern() + "/"));
  }

  /** On Temporal, a busy machine polls less often within the same time. */
  private static String line(StepPaths paths, StepView step) {
    SortedMap<String, Object> fields = Json.tree(step);
    if (paths.find(step.path()).flatMap(StepPath::step).orElse(null) instanceof Step.Action action
        && action.until().isPresent()) {
      fields.remove("attempts");
    }
    return Json.write(fields);
  }

  @Override
  public void close() {
    temporal.close();
  }
}
