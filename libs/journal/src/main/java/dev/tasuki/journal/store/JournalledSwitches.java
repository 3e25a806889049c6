package dev.tasuki.journal.store;

import dev.tasuki.configuration.FailoverSettings;
import dev.tasuki.configuration.JournalSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.chain.VerifiedEntries;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.pause.OrderReplay;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.pause.SwitchboardCopies;
import dev.tasuki.runs.signed.FreezeRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The board of pauses and freezes in the journal. Orders are written there before they are sent, so
 * only a copy of the board says which of them counted.
 */
public final class JournalledSwitches implements SwitchboardCopies {
  private static final String KIND = "switches";
  private static final String COMMAND = "command";
  private static final String BOARD = "board";

  /** Workers may write their copies out of order, so this many are searched for the latest. */
  private static final int LAST_COPIES = 10;

  /**
   * An order that was signed up to this long before a copy may have taken effect after the copy.
   */
  private static final Duration ON_ITS_WAY = Duration.ofMinutes(2);

  private final JournalSettings settings;
  private final Secrets secrets;
  private final Journal journal;
  private final InstantSource clock;

  private JournalledSwitches(
      JournalSettings settings, Secrets secrets, Journal journal, InstantSource clock) {
    this.settings = settings;
    this.secrets = secrets;
    this.journal = journal;
    this.clock = clock;
  }

  /** In the journal that tasuki.yml names, if it names one. */
  public static SwitchboardCopies of(
      TasukiConfiguration configuration, Secrets secrets, Journal journal, InstantSource clock) {
    return configuration
        .journal()
        .<SwitchboardCopies>map(at -> new JournalledSwitches(at, secrets, journal, clock))
        .orElse(NONE);
  }

  /** In the journal of the other side of a failover, which is only read. */
  public static SwitchboardCopies ofOtherSide(
      TasukiConfiguration configuration, Secrets secrets, InstantSource clock) {
    return configuration
        .failover()
        .flatMap(FailoverSettings::otherJournal)
        .flatMap(at -> configuration.journal().map(own -> own.readAt(at)))
        .<SwitchboardCopies>map(at -> new JournalledSwitches(at, secrets, Journal.NONE, clock))
        .orElse(NONE);
  }

  @Override
  public void keep(Switchboard board) {
    String text = Integer.toString(board.revision());
    journal.keep(
        JournalEntry.of(KIND, clock.instant(), "", text, Map.of(BOARD, board))
            .once(Json.digest(board)));
  }

  @Override
  public Copy read() {
    // A store that is known to be away would keep the caller for all its time limits.
    Optional<Text> away = journal.outage();
    if (away.isPresent()) {
      throw new RunbookException(
          RunbookError.JOURNAL_UNREACHABLE, Text.of("journal.unread", away.get()));
    }
    try (JournalStore store = Journals.store(settings.location(), secrets)) {
      return read(store);
    } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
      throw new RunbookException(RunbookError.JOURNAL_UNREACHABLE, Text.of("journal.unread", e), e);
    }
  }

  private Copy read(JournalStore store) throws IOException {
    List<JournalRow> rows =
        new JournalSearch(Instant.EPOCH, Instant.MAX, List.of(KIND, COMMAND), "", "", "", "")
            .in(store)
            .toList();
    Stream<JournalRow> newest = rows.reversed().stream().filter(row -> row.kind().equals(KIND));
    List<JournalEntry> copies = entries(store, newest.limit(LAST_COPIES)).toList();
    List<Switchboard> boards = copies.stream().map(JournalledSwitches::board).toList();
    Optional<JournalEntry> copy =
        copies.stream().max(Comparator.comparingInt(entry -> board(entry).revision()));
    Instant since = copy.map(entry -> entry.at().minus(ON_ITS_WAY)).orElse(Instant.EPOCH);
    Stream<JournalRow> commands =
        rows.stream().filter(row -> row.kind().equals(COMMAND) && !row.at().isBefore(since));
    return new Copy(
        copy.map(JournalledSwitches::board),
        entries(store, commands)
            .flatMap(entry -> order(entry).stream())
            .filter(order -> copy.isEmpty() || OrderReplay.stops(order))
            .filter(order -> boards.stream().noneMatch(board -> OrderReplay.settled(board, order)))
            .toList());
  }

  private Stream<JournalEntry> entries(JournalStore store, Stream<JournalRow> rows) {
    return VerifiedEntries.of(store, rows.toList(), settings.verifying().values());
  }

  private static Switchboard board(JournalEntry entry) {
    return Json.convert(entry.details().getOrDefault(BOARD, ""), Switchboard.class);
  }

  private static Optional<Signed<?>> order(JournalEntry entry) {
    Object signed = entry.details().getOrDefault("signed", "");
    Object type = entry.details().get("type");
    if (Signed.nameOf(SwitchRecord.class).equals(type)) {
      return Optional.of(Json.convert(Map.of("signed", signed), SwitchOrder.class).signed());
    }
    if (Signed.nameOf(FreezeRecord.class).equals(type)) {
      return Optional.of(Json.convert(Map.of("signed", signed), FreezeOrder.class).signed());
    }
    return Optional.empty();
  }

  private record SwitchOrder(Signed<SwitchRecord> signed) {}

  private record FreezeOrder(Signed<FreezeRecord> signed) {}
}
