package dev.tasuki.testrunner.simulation;

import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunOutcome;
import dev.tasuki.workflows.run.SignatureCheck;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Takes the place of Temporal for some runs, their children and their locks. Nothing happens until
 * the caller runs the tasks of the clock, and equal inputs give equal results.
 *
 * <p>It keeps no history, so no run is replayed, reset or continued as new. Runs write no journal,
 * post no status, and make each read in a call of its own.
 */
public final class Simulation {
  final SimulatedClock clock;
  final Surroundings surroundings;
  final SignatureCheck signatures;
  final Wire wire = new Wire();
  final SimulatedLocks locks;
  private final Map<String, SimulatedRun> open = new TreeMap<>();
  private long started;

  public Simulation(SimulatedClock clock, Surroundings surroundings, SignatureCheck signatures) {
    this.clock = clock;
    this.surroundings = surroundings;
    this.signatures = signatures;
    this.locks = new SimulatedLocks(clock, this::findOpen);
  }

  /** The runbook as a worker reads it from a history. Many runs can share the result. */
  public static PinnedRunbook stored(PinnedRunbook runbook) {
    return new Wire().carry(runbook, PinnedRunbook.class);
  }

  /** Starts a run of a {@link #stored} runbook. It takes its first steps when the clock goes on. */
  public SimulatedRun start(RunInput input, Consumer<RunOutcome> ended) {
    String id = input.start().body().workflowId();
    started++;
    RunReference reference =
        new RunReference(id, new UUID(0, started).toString(), input.runbook().definition().id());
    SimulatedRun run =
        new SimulatedRun(
            this,
            received(input),
            reference,
            outcome -> {
              open.remove(id);
              ended.accept(wire.carry(outcome, RunOutcome.class));
            });
    open.put(id, run);
    clock.soon(() -> run.take(new Event.Started(RuleChange.LATEST)));
    return run;
  }

  private RunInput received(RunInput sent) {
    return new RunInput(
        wire.carrySigned(sent.start(), StartRecord.class),
        sent.runbook(),
        sent.announce(),
        sent.parent(),
        sent.carried(),
        sent.tags(),
        sent.altered(),
        sent.doubt(),
        Optional.empty());
  }

  public Optional<SimulatedRun> findOpen(String workflowId) {
    return Optional.ofNullable(open.get(workflowId));
  }
}
