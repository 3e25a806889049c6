package dev.tasuki.journal.whole;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.journal.chain.FailoverGaps;
import dev.tasuki.journal.chain.JournalPair;
import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.protocol.failover.FailoverEntries;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FailoverGapsTest {
  private final SampleJournal tokyo;
  private final SampleJournal osaka;

  FailoverGapsTest(@TempDir Path one, @TempDir Path other) {
    tokyo = new SampleJournal(one);
    osaka = new SampleJournal(other);
    write(tokyo, intent("before", 10));
    write(osaka, FailoverEntries.standsBy(1, "osaka", at(0)));
  }

  private static Instant at(int second) {
    return SampleJournal.BEGINNING.plusSeconds(second);
  }

  private static JournalEntry intent(String step, int second) {
    return JournalEntry.of("intent", at(second), "", "", Map.of("input", step))
        .about("fix:prod:7f3ak29q5d", step);
  }

  private static void write(SampleJournal journal, JournalEntry... entries) {
    journal.now = entries[entries.length - 1].at();
    try (Journal writer = journal.writer()) {
      writer.append(List.of(entries));
    }
  }

  private List<String> gaps() throws IOException {
    List<String> gaps = Text.inEnglish(FailoverGaps.between(tokyo, osaka));
    assertThat(Text.inEnglish(FailoverGaps.between(osaka, tokyo))).hasSameElementsAs(gaps);
    return gaps;
  }

  @Test
  void theOldJournalHasAGapUntilItSaysThatItsSideHasStopped() throws IOException {
    assertThat(gaps()).isEmpty();

    write(osaka, FailoverEntries.tookOver(2, "osaka", at(20)), intent("after", 60));
    assertThat(gaps()).singleElement().asString().contains("ends at 2026-01-01T00:00:10Z");

    write(tokyo, FailoverEntries.standsBy(2, "tokyo", at(100)));
    assertThat(gaps()).isEmpty();
  }

  @Test
  void aChangeOfTheOldSideAfterTheFailoverIsNamedButNoneAfterTheFailback() throws IOException {
    write(osaka, FailoverEntries.tookOver(2, "osaka", at(20)));
    write(tokyo, intent("late", 25), FailoverEntries.standsBy(2, "tokyo", at(30)));
    write(tokyo, FailoverEntries.tookOver(11, "tokyo", at(200)), intent("again", 260));
    write(osaka, FailoverEntries.standsBy(11, "osaka", at(205)));

    assertThat(gaps()).singleElement().asString().contains("failover 2", "step late");
  }

  @Test
  void aSearchOfBothIsInTheOrderOfTimeAndFindsEachRowsOwnDetails() throws IOException {
    write(osaka, intent("between", 20));
    write(tokyo, intent("last", 30));
    JournalPair both = new JournalPair(osaka, Optional.of(tokyo));

    List<JournalRow> rows = both.search(JournalSearch.ofRun("fix:prod:7f3ak29q5d")).toList();

    assertThat(rows).extracting(JournalRow::step).containsExactly("before", "between", "last");
    for (JournalRow row : rows) {
      assertThat(both.details(row)).containsEntry("input", row.step());
    }
  }
}
