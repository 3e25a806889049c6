package dev.tasuki.simulator;

import com.google.common.base.Throwables;
import com.google.common.collect.Comparators;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** One story, played in the simulation and judged. */
record Play(
    Scene scene,
    SimulatedTemporal temporal,
    Optional<Invariant.Violation> violation,
    Duration took) {
  private static final Instant BEGINS = Instant.parse("2027-01-04T03:00:00Z");

  /**
   * How long a run may work on one step without asking. The longest generated timeout is 12
   * minutes.
   */
  private static final Duration PATIENCE = Duration.ofMinutes(15);

  private static final Duration PATIENCE_FOR_A_LOCK = Duration.ofMinutes(31);
  private static final int MOST_TASKS = 200_000;

  static Play of(Plan plan, Choices choices) {
    return of(plan, choices, RuleChange.LATEST);
  }

  static Play of(Plan plan, Choices choices, int rules) {
    Scene scene = new Scene(plan, choices, BEGINS, it -> new SimulatedTemporal(it, rules));
    SimulatedTemporal temporal = (SimulatedTemporal) scene.engine;
    Invariant.Violation violation;
    try {
      return new Play(scene, temporal, Optional.empty(), run(scene, temporal));
    } catch (Invariant.Violation found) {
      violation = found;
    } catch (RuntimeException e) {
      // On Temporal, the workflow task would fail for ever.
      violation =
          new Invariant.Violation(
              Invariant.ENDS_OR_ASKS,
              e.getClass().getSimpleName() + " was thrown",
              Throwables.getStackTraceAsString(e));
    }
    return new Play(scene, temporal, Optional.of(violation), Duration.ofNanos(scene.nanos()));
  }

  private static Duration run(Scene scene, SimulatedTemporal temporal) {
    EffectChecks checks = new EffectChecks(scene, temporal);
    scene.observer = checks;
    scene.startRuns();
    runToTheEnd(scene, temporal, checks);
    for (Plan.Started runbook : scene.plan.started) {
      SimulatedRerun.start(temporal, runbook)
          .ifPresent(rerun -> {
            runToTheEnd(scene, temporal, checks);
            rerun.check();
          });
    }
    return Duration.between(BEGINS, temporal.advanced);
  }

  /** Days pass until the last timer, so no history of these runs can be lost afterwards. */
  private static void runToTheEnd(Scene scene, SimulatedTemporal temporal, EffectChecks checks) {
    temporal.database.commit();
    Instant due = Instant.MAX;
    for (int tasks = 0; scene.clock.runNext(); tasks++) {
      temporal.database.commit();
      checks.throwIfViolated();
      temporal.runs.values().stream()
          .filter(SimulatedExecution::isOpen)
          .forEach(scene.timed::checkLocks);
      Invariant.ENDS_OR_ASKS.require(
          tasks < MOST_TASKS && scene.now().isBefore(due),
          "a run neither goes on nor asks",
          temporal.runs.keySet());
      due = due(scene, temporal);
    }
    Invariant.ENDS_OR_ASKS.require(
        due.equals(Instant.MAX), "a run neither goes on nor asks", temporal.runs.keySet());
    for (SimulatedExecution run : temporal.runs.values()) {
      new ResultChecks(
              scene,
              new Exemptions(scene, temporal),
              run.interpreter().viewWhenStopped(ItemSelection.SAMPLES))
          .check();
    }
    temporal.database.forgetPast();
  }

  private static Instant due(Scene scene, SimulatedTemporal temporal) {
    for (SimulatedExecution run : temporal.runs.values()) {
      if (run.isOpen()) {
        return Comparators.max(scene.disturbedUntil, temporal.advanced)
            .plus(temporal.atLocks.isEmpty() ? PATIENCE : PATIENCE_FOR_A_LOCK);
      }
    }
    return Instant.MAX;
  }

  Story story() {
    return new Story(scene.plan.files, scene.choices.made());
  }

  /** The story as a file, followed by what happened in it. */
  String report() {
    return story().yaml()
        + "\n"
        + String.join("\n", scene.account())
        + "\n"
        + violation.map(Throwable::getMessage).orElse("");
  }
}
