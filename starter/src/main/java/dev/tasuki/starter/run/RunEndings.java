package dev.tasuki.starter.run;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.time.Clock;
import java.time.Instant;
import java.util.Objects;

/** Says, without a worker, whether a run has ended with nothing to do. */
public record RunEndings(TemporalRuns temporal, Clock clock) {
  /** How a run ended, according to Temporal. */
  public sealed interface Ending {
    /** There was no such run, or Temporal has forgotten it. */
    record Unknown() implements Ending {}

    record NoAction(Instant at) implements Ending {}

    /** The run is still open, or ended with another outcome. */
    record Other() implements Ending {}
  }

  /** Throws {@code TEMPORAL_UNREACHABLE}. */
  public Ending of(String id) {
    try {
      ListedRun run = new ListedRun(temporal.describe(id));
      // Its workflow stays open until the last messages are delivered.
      return run.state().equals(RunState.NO_ACTION.word())
          ? new Ending.NoAction(
              Objects.requireNonNullElseGet(run.run().getCloseTime(), clock::instant))
          : new Ending.Other();
    } catch (RunbookException e) {
      if (e.error() == RunbookError.RUN_UNKNOWN) {
        return new Ending.Unknown();
      }
      throw e;
    }
  }
}
