package dev.tasuki.workflows.interpreter.guards;

import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.Walk;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.WatchMemory;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Reads the premise of a held run from time to time, so that the run can say when somebody else has
 * removed its fault. It never ends the run: responders may be at work, and an undo could bring the
 * fault back.
 */
final class PremiseWatch {
  /** The delays between checks. The last one repeats. */
  private static final List<Duration> PAUSES =
      List.of(
          Duration.ofMinutes(3),
          Duration.ofMinutes(6),
          Duration.ofMinutes(12),
          Duration.ofMinutes(25),
          Duration.ofHours(1));

  private final Run run;
  private final Guards guards;
  private final Premise premise;

  PremiseWatch(Run run, Guards guards, Premise premise) {
    this.run = run;
    this.guards = guards;
    this.premise = premise;
    run.receivers.timer(
        Purpose.PREMISE_WATCH, _ -> run.memory.premise.watch.orElseThrow().due = true);
  }

  /** Starts or stops the watch, and advances its check as far as possible. */
  void advance(Walk walk) {
    if (!wanted()) {
      drop(walk);
      return;
    }
    if (run.memory.premise.watch.isEmpty()) {
      run.memory.premise.watch = Optional.of(new WatchMemory());
      pause(run.memory.premise.watch.get());
    }
    WatchMemory watch = run.memory.premise.watch.orElseThrow();
    if (premise.awaited()) {
      // Both checks use the same steps, and the one that can end the run has priority.
      stopReading(watch, walk);
    } else if (watch.due) {
      read(watch, walk);
    }
  }

  private boolean wanted() {
    return run.memory.follows(RuleChange.HELD_RUN_WATCHES_ITS_PREMISE)
        && run.hasPremise()
        && run.start.body().mode() == Mode.EXECUTE
        && !run.holds().isEmpty();
  }

  private void pause(WatchMemory watch) {
    Duration pause = PAUSES.get(Math.min(watch.pauses, PAUSES.size() - 1));
    watch.pauses++;
    var _ =
        run.timer(run.tree.root().path, Purpose.PREMISE_WATCH, pause, "reads the premise again");
  }

  private void read(WatchMemory watch, Walk walk) {
    Node all = run.tree.premise().orElseThrow();
    if (!watch.reading) {
      run.tree.guards(all).forEach(walk::cancel);
      guards.forget(all);
      watch.reading = true;
    }
    switch (guards.read(all, walk)) {
      case Guards.Reading.UnderWay _ -> {
        return;
      }
      case Guards.Reading.Passes _ -> {
        watch.heldAfter = run.unsettled().isEmpty() ? Optional.of(attempts()) : Optional.empty();
        watch.untrue = Optional.empty();
      }
      case Guards.Reading.Fails fails -> watch.untrue = untrue(watch, fails);
    }
    watch.reading = false;
    watch.due = false;
    pause(watch);
  }

  /** An inconclusive check says nothing about the fault. */
  private Optional<WatchMemory.Untrue> untrue(WatchMemory watch, Guards.Reading.Fails fails) {
    if (!Premise.untrue(fails.code())) {
      return Optional.empty();
    }
    // A missing object does not mean that the fault was fixed.
    boolean gone =
        fails.code() == RunbookError.ASSERT_FAILED
            && (watch.heldAfter.equals(Optional.of(attempts())) || premise.counts())
            && run.unsettled().isEmpty();
    Instant since =
        watch.untrue.map(WatchMemory.Untrue::since).orElse(run.now.truncatedTo(ChronoUnit.SECONDS));
    Text why = Run.cut(fails.detail(), 250);
    return Optional.of(new WatchMemory.Untrue(since, gone, why));
  }

  private int attempts() {
    return run.memory.stack().stream()
        .mapToInt(entry -> run.step(run.tree.node(entry.path)).calls.total())
        .sum();
  }

  private void stopReading(WatchMemory watch, Walk walk) {
    if (watch.reading) {
      run.tree.guards(run.tree.premise().orElseThrow()).forEach(walk::cancel);
      watch.reading = false;
    }
  }

  /** Discards the watch's findings, which are stale once the run resumes or ends. */
  void drop(Walk walk) {
    if (run.memory.premise.watch.isPresent()) {
      stopReading(run.memory.premise.watch.get(), walk);
      run.dropTimers(Purpose.PREMISE_WATCH, _ -> true);
      run.memory.premise.watch = Optional.empty();
    }
  }
}
