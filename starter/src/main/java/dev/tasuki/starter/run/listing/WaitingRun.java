package dev.tasuki.starter.run.listing;

import dev.tasuki.workflows.run.memo.Waiting;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An open run that waits or is held, as Temporal's visibility knows it.
 *
 * @param waiting what users have to do; absent in a run that an earlier release began
 */
record WaitingRun(
    String runbook, String target, boolean held, Instant started, Optional<List<Waiting>> waiting) {
  /**
   * What users have to do. Of a run that does not say it, its state is all that is known: it may
   * ask something, for as long as it has been open.
   */
  List<Waiting> open() {
    return waiting.orElseGet(() ->
        List.of(
            new Waiting(held ? Waiting.What.HOLD : Waiting.What.QUESTION, List.of(), 1, started)));
  }
}
