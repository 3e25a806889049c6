package dev.tasuki.starter.schedule;

import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.pause.StarterSide;
import dev.tasuki.starter.schedule.TemporalSchedules.Adjustment;
import dev.tasuki.starter.schedule.TemporalSchedules.Operation;
import dev.tasuki.starter.schedule.TemporalSchedules.Plan;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookException;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes, changes and removes schedules in Temporal until they are as written. For one thread. */
@Singleton
public final class ScheduleKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduleKeeper.class);

  /** The interval at which manual edits to schedules in Temporal are reverted. */
  private static final Duration RECHECK = Duration.ofMinutes(5);

  private final Runbooks runbooks;
  private final WantedSchedules wanted;
  private final TemporalSchedules temporal;
  private final ScheduleJournal pauses;
  private final StarterSide side;
  private final Journal journal;
  private final Clock clock;
  private List<StartableRunbook> settledFor = List.of();
  private Instant settledUntil = Instant.MIN;

  ScheduleKeeper(
      Runbooks runbooks,
      WantedSchedules wanted,
      TemporalSchedules temporal,
      ScheduleJournal pauses,
      StarterSide side,
      Journal journal,
      Clock clock) {
    this.runbooks = runbooks;
    this.wanted = wanted;
    this.temporal = temporal;
    this.pauses = pauses;
    this.side = side;
    this.journal = journal;
    this.clock = clock;
  }

  /**
   * One round. It asks Temporal nothing while the runbooks are the same and the last round, not
   * long ago, found all as written.
   */
  public void keep() {
    // A standby would record the active side's pauses as its own, and miss their end.
    if (!side.checkIn()) {
      settledUntil = Instant.MIN;
      return;
    }
    pauses.followOtherSide();
    List<StartableRunbook> inForce = runbooks.allVariants();
    Instant now = clock.instant();
    if (inForce.equals(settledFor) && now.isBefore(settledUntil)) {
      return;
    }
    SortedMap<String, WantedSchedule> all = wanted.all();

    // Without a commit in force, the team's runbooks are unknown, and not gone.
    boolean complete = runbooks.leftOut().isEmpty() && !runbooks.state().lacksFiles();
    Plan plan = temporal.plan(all, complete, wanted::isLeftOut, pauses::read, now);
    plan.unrecorded()
        .forEach((id, note) ->
            journal.append(entry(RecordedPauses.PAUSE, Map.of("schedule", id, "note", note))));
    List<Adjustment> needed =
        plan.adjustments().stream().filter(one -> one.operation() != Operation.KEEP).toList();
    needed.forEach(this::apply);
    all.values()
        .forEach(one ->
            one.refusal()
                .ifPresent(why -> LOG.warn("{} starts nothing: {}", one.id(), why.getMessage())));
    settledFor = inForce;
    settledUntil = needed.isEmpty() ? now.plus(RECHECK) : Instant.MIN;
  }

  /**
   * Applies one schedule change. If Temporal rejects it, the other changes must still be applied.
   */
  private void apply(Adjustment one) {
    String what = one.operation().name().toLowerCase(Locale.ROOT);
    try {
      one.apply().run();
      LOG.info("{}: {} {}", Bounded.line(one.id(), 200), what, one.keys());
      var _ = journal.report(entry(what, Map.of("schedule", one.id(), "keys", one.keys())));
    } catch (RunbookException e) {
      LOG.warn(
          "{}: {} failed, and is tried again: {}",
          Bounded.line(one.id(), 200),
          what,
          e.getMessage());
    }
  }

  private JournalEntry entry(String what, Map<String, ?> details) {
    return JournalEntry.of(RecordedPauses.KIND, clock.instant(), "starter", what, details);
  }
}
