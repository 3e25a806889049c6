package dev.tasuki.starter.run.restore;

import com.google.common.base.Suppliers;
import dev.tasuki.journal.chain.JournalPair;
import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.protocol.journal.RunEntries;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.run.RunPresence;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the runs of which Temporal knows less than the journal. It changes nothing. */
record JournalComparison(
    TemporalRuns temporal,
    Supplier<Duration> retention,
    Optional<Instant> restoredAt,
    Clock clock) {
  private static final Duration LOOK_BACK = Duration.ofDays(35);

  private static final Duration LONGEST_LAG = Duration.ofDays(1);
  private static final int KNOWN_IN_A_ROW = 100;

  /** A run writes its end to the journal a moment before Temporal closes it. */
  private static final Duration CLOSING = Duration.ofSeconds(20);

  /**
   * The result.
   *
   * @param complete false if something could not be judged yet, so that it is worth looking again
   *     soon
   */
  record Found(List<ForgottenRun> runs, boolean complete) {}

  Found in(JournalPair journals, Optional<Instant> failover) throws IOException {
    Instant now = clock.instant();
    Supplier<Set<String>> open =
        Suppliers.memoize(
            () -> Set.copyOf(temporal.visibility().ids("ExecutionStatus = 'Running'")));
    List<JournalledRun> runs;
    Set<String> unheardOf = unheardOf(journals, failover);
    try (Stream<JournalRow> rows =
        journals.search(
            new JournalSearch(
                now.minus(LOOK_BACK), Instant.MAX, JournalledRun.KINDS, "", "", "", ""))) {
      runs =
          JournalledRun.unfinished(
              rows,
              id -> unheardOf.contains(id) || open.get().contains(id),
              journals.other().isPresent());
    }
    if (runs.isEmpty()) {
      return new Found(List.of(), true);
    }
    Duration kept = retention.get();
    List<ForgottenRun> found = new ArrayList<>();
    boolean complete = true;
    for (JournalledRun run : runs) {
      if (!open.get().contains(run.id())) {
        if (wouldBeKept(run, kept, now) && temporal.presence(run.id()) == RunPresence.NONE) {
          found.add(ForgottenRun.gone(run, journals));
        }
      } else if (beganBeforeTheRestore(run)
          || failover.filter(run.firstHeardOf()::isBefore).isPresent()
          || run.end().filter(end -> end.at().plus(CLOSING).isBefore(now)).isPresent()) {
        complete &= addIfSetBack(run, journals, found);
      } else {
        complete &= run.end().isEmpty();
      }
    }
    return new Found(found, complete);
  }

  /**
   * The runs from around a failover that Temporal does not have, including those that have ended.
   * Replication loses the latest, so the search goes back only until many in a row are there.
   */
  private Set<String> unheardOf(JournalPair journals, Optional<Instant> failover)
      throws IOException {
    if (failover.isEmpty()) {
      return Set.of();
    }
    List<JournalRow> starts;
    try (Stream<JournalRow> rows =
        new JournalSearch(
                failover.get().minus(LONGEST_LAG),
                journals.other().isPresent() ? Instant.MAX : failover.get(),
                List.of(RunEntries.START),
                "",
                "",
                "",
                "")
            .in(journals.other().orElse(journals.own()))) {
      starts = rows.filter(row -> row.run().split(":", -1).length == 3).toList();
    }
    Set<String> missing = new HashSet<>();
    int known = 0;
    for (JournalRow start : starts.reversed()) {
      if (temporal.presence(start.run()) == RunPresence.NONE) {
        missing.add(start.run());
        known = 0;
      } else if (++known == KNOWN_IN_A_ROW) {
        break;
      }
    }
    return Collections.unmodifiableSet(missing);
  }

  /**
   * A run that was terminated has no end in the journal either, and Temporal drops it after the
   * retention.
   */
  private boolean wouldBeKept(JournalledRun run, Duration kept, Instant now) {
    return kept.isZero() || run.lastHeardOf().plus(kept).isAfter(now) || beganBeforeTheRestore(run);
  }

  private boolean beganBeforeTheRestore(JournalledRun run) {
    return restoredAt.filter(run.firstHeardOf()::isBefore).isPresent();
  }

  /** False if no worker shows the run yet. */
  private boolean addIfSetBack(JournalledRun run, JournalPair journals, List<ForgottenRun> found)
      throws IOException {
    if (run.end().isEmpty() && run.decisions().isEmpty() && run.changes(journals).isEmpty()) {
      return true;
    }
    try {
      RunView view = temporal.view(run.id());
      if (!view.state().ended()) {
        ForgottenRun.setBack(run, view, journals).ifPresent(found::add);
      }
      return true;
    } catch (RunbookException e) {
      if (e.error() == RunbookError.TEMPORAL_UNREACHABLE) {
        throw e;
      }
      return e.error() == RunbookError.RUN_UNKNOWN;
    }
  }
}
