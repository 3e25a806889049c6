package dev.tasuki.journal.whole;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.journal.chain.JournalIds;
import dev.tasuki.journal.chain.JournalNames;
import dev.tasuki.protocol.journal.IncidentEntries;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.UsedIds;
import dev.tasuki.protocol.journal.UsedIds.Use;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JournalIdsTest {
  private static final String RUN = "drain:prod-a:aaaaaaaaaa";
  private static final String OTHER = "drain:prod-a:bbbbbbbbbb";

  private final AtomicLong nanos = new AtomicLong();

  @TempDir Path folder;

  private static JournalEntry entry(String kind, String run) {
    return JournalEntry.of(kind, SampleJournal.BEGINNING, "", "start", Map.of()).about(run, "");
  }

  private static JournalEntry opened(String incident, boolean restricted) {
    return IncidentEntries.of(
        incident,
        restricted,
        new IncidentEntry(
            1, SampleJournal.BEGINNING, IncidentEntry.Kind.OPENED, "ben", "SEV2", Text.EMPTY));
  }

  private void later() {
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
  }

  @Test
  void runsAndIncidentsAreFoundInIndexesInSegmentsAndInWhatIsAddedLater() {
    SampleJournal store = new SampleJournal(folder);
    try (Journal journal = store.writer()) {
      journal.append(entry("start", RUN));
      journal.append(opened("INC-2026-0142", false));
      for (int i = 0; i < JournalNames.VOLUME; i++) {
        journal.append(entry("refusal", OTHER));
      }
      journal.append(opened("INC-2026-0007", false));
      journal.append(opened("INC-2026-R482913", true));
      journal.append(opened("INC-2025-0900", false));
    }
    assertThat(folder.resolve(JournalNames.index(0))).exists();

    try (UsedIds ids = new JournalIds(store, nanos::get);
        Journal journal = store.writer()) {
      assertThat(ids.ofRun(RUN)).isEqualTo(Use.USED);
      assertThat(ids.ofRun(OTHER)).as("it was refused, not started").isEqualTo(Use.UNUSED);
      assertThat(ids.lastIncident(2026)).isEqualTo(142);
      assertThat(ids.lastIncident(2025)).isEqualTo(900);
      assertThat(ids.lastIncident(2027)).isZero();

      journal.append(entry("start", OTHER));
      journal.append(opened("INC-2026-0143", false));
      later();
      assertThat(ids.ofRun(OTHER)).isEqualTo(Use.USED);
      assertThat(ids.lastIncident(2026)).isEqualTo(143);
    }
  }

  @Test
  void whileTheStoreIsAwayWhatWasReadCountsAndTheRestIsUnknown() throws IOException {
    Path mounted = Files.createDirectory(folder.resolve("journal"));
    SampleJournal store = new SampleJournal(mounted);
    try (Journal journal = store.writer()) {
      journal.append(entry("start", RUN));
    }
    try (UsedIds ids = new JournalIds(store, nanos::get)) {
      assertThat(ids.ofRun(OTHER)).isEqualTo(Use.UNUSED);

      Files.move(mounted, folder.resolve("away"));
      later();
      assertThat(ids.ofRun(RUN)).isEqualTo(Use.USED);
      assertThat(ids.ofRun(OTHER)).isEqualTo(Use.UNKNOWN);

      Files.move(folder.resolve("away"), mounted);
      later();
      assertThat(ids.ofRun(OTHER)).isEqualTo(Use.UNUSED);
    }
  }
}
