package dev.tasuki.starter.run;

import dev.tasuki.protocol.journal.UsedIds;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Passes over the ids of runs that the journal has and Temporal has lost. The next id follows from
 * the lost one, so all starters arrive at the same, and the same cause is still one run. Its
 * methods throw {@code TEMPORAL_UNREACHABLE}.
 */
@Singleton
public final class LostRuns {
  /** The number of consecutive ids to look up in Temporal while the journal cannot be read. */
  private static final int TRIED = 4;

  private final UsedIds journal;
  private final TemporalRuns temporal;
  private final Memories memories;

  LostRuns(UsedIds journal, TemporalRuns temporal, Memories memories) {
    this.journal = journal;
    this.temporal = temporal;
    this.memories = memories;
  }

  /** The id that the cause of this one has today: the same unless its run was lost. */
  public String current(String id) {
    // The journal is asked first: it would also have a run that another starter began meanwhile.
    return switch (journal.ofRun(id)) {
      case UNUSED -> id;
      case USED -> known(id) ? id : current(RunIds.after(id));
      case UNKNOWN -> inTemporal(id).orElse(id);
    };
  }

  /** The start under that id. */
  public RunStart current(RunStart wanted) {
    String id = current(wanted.id());
    RunStart start = wanted;
    while (!start.id().equals(id)) {
      start =
          new RunStart(
              start.runbook(),
              start.target(),
              start.parameters(),
              start.requester(),
              start.mode(),
              start.reason(),
              start.alert(),
              RunIds.causeAfter(start.id()),
              start.severity(),
              start.occasion());
    }
    return start;
  }

  private Optional<String> inTemporal(String id) {
    return Stream.iterate(id, RunIds::after).limit(TRIED).filter(this::known).findFirst();
  }

  /** A run is not lost while its alert is remembered, though its retention may be over. */
  private boolean known(String id) {
    return temporal.presence(id) != RunPresence.NONE || memories.hadRun(id);
  }
}
