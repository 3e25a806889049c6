package dev.tasuki.starter.schedule;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.tasuki.configuration.JournalSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.chain.FollowedEntries;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the pauses of schedules from the journal, since Temporal can lose them. If there is a
 * standby, the journal of the other side counts too. Thread-safe.
 */
@Singleton
final class ScheduleJournal {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduleJournal.class);
  private static final Set<String> WORDS =
      Set.of(
          RecordedPauses.CREATE,
          RecordedPauses.PAUSE,
          RecordedPauses.RESUME,
          RecordedPauses.DELETE);

  private final Journal journal;
  private final Optional<FollowedEntries> own;
  private final Optional<FollowedEntries> other;
  private volatile boolean otherIsAway;

  ScheduleJournal(TasukiConfiguration configuration, Secrets secrets, Journal journal) {
    this.journal = journal;
    Optional<JournalSettings> settings = configuration.journal();
    this.own = settings.map(at -> followed(Journals.store(at.location(), secrets), at));
    this.other =
        settings.flatMap(
            at -> Journals.otherStore(configuration, secrets).map(store -> followed(store, at)));
  }

  private static FollowedEntries followed(JournalStore store, JournalSettings settings) {
    return new FollowedEntries(store, settings.verifying().values(), RecordedPauses.KIND, WORDS);
  }

  /**
   * Reads this side's journal to its end, and adds what has been read of the other.
   *
   * @throws RunbookException {@code JOURNAL_UNREACHABLE}, {@code JOURNAL_DAMAGED}
   */
  RecordedPauses read() {
    // A pause may be waiting in the spool.
    Optional<Text> away = journal.outage();
    if (away.isPresent()) {
      throw new RunbookException(
          RunbookError.JOURNAL_UNREACHABLE, Text.of("journal.away", away.get()));
    }
    own.ifPresent(ScheduleJournal::readOn);
    List<List<JournalEntry>> sides = sides().map(FollowedEntries::entries).toList();
    return RecordedPauses.of(
        ImmutableList.copyOf(Iterables.mergeSorted(sides, Comparator.comparing(JournalEntry::at))));
  }

  /** The other side's journal may have gone with its region, which must not stop this side. */
  void followOtherSide() {
    try {
      other.ifPresent(ScheduleJournal::readOn);
      otherIsAway = false;
    } catch (RunbookException e) {
      if (!otherIsAway) {
        LOG.warn("The other side's pauses of schedules cannot be read: {}", e.getMessage());
      }
      otherIsAway = true;
    }
  }

  private static void readOn(FollowedEntries side) {
    try {
      side.readOn();
    } catch (IOException | UncheckedIOException e) {
      throw new RunbookException(RunbookError.JOURNAL_UNREACHABLE, Text.of("journal.unread", e), e);
    }
  }

  private Stream<FollowedEntries> sides() {
    return Stream.concat(own.stream(), other.stream());
  }

  @PreDestroy
  void close() {
    sides().forEach(FollowedEntries::close);
  }
}
