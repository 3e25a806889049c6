package dev.tasuki.journal.whole;

import static dev.tasuki.journal.whole.SampleJournal.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.journal.chain.JournalSegment;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.chain.JournalVerification;
import dev.tasuki.journal.store.CopyingStore;
import dev.tasuki.journal.store.JournalFolder;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signature.LineKey;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Somebody can write to the journal's folder, and has no key. */
final class FolderWriterTest {
  private final SampleJournal sample;
  private final String pin;

  FolderWriterTest(@TempDir Path folder) throws IOException {
    sample = new SampleJournal(folder);
    try (Journal journal = sample.writer()) {
      Stream.of("a", "b", "c").forEach(text -> journal.append(entry(text)));
    }
    pin = JournalSegment.read(sample, 3).signed().pin();
  }

  @Test
  void anyChangedByteIsFound() throws IOException {
    assertThat(sample.flaws(pin)).isEmpty();
    byte[] written = Files.readAllBytes(sample.segment(3));
    for (int i = 0; i < written.length; i++) {
      byte[] changed = written.clone();
      changed[i] ^= 1;
      Files.write(sample.segment(3), changed);
      assertThat(JournalVerification.of(sample, List.of(), List.of()).flaws())
          .as("byte %d", i)
          .isNotEmpty()
          .noneMatch(it -> it.in(Locale.JAPANESE).equals(it.english()));
    }
  }

  @Test
  void aRemovedOrAddedEntryIsFound() throws IOException {
    List<String> lines = Files.readAllLines(sample.segment(2));
    Files.write(sample.segment(2), lines.subList(0, 2));
    Files.write(sample.segment(3), lines.subList(2, 3), StandardOpenOption.APPEND);
    assertThat(sample.flaws())
        .containsExactly(
            "entry 2 of segment 2 is missing or changed",
            "entries of segment 3 were reordered or added");
  }

  @Test
  void aWriterDoesNotFillAGap() throws IOException {
    Files.delete(sample.segment(2));
    try (Journal journal = sample.writer(SampleJournal.KEY, true, Duration.ofSeconds(1))) {
      assertThatThrownBy(() -> journal.append(entry("d"))).isInstanceOf(RunbookException.class);
    }
    assertThat(sample.flaws()).containsExactly("segment 2 is missing");
  }

  @Test
  void aMovedSegmentIsFound() throws IOException {
    Files.move(sample.segment(2), sample.segment(4));
    assertThat(sample.flaws())
        .containsExactly("segment 2 is missing", "segment 2 lies in the place of segment 4");
  }

  @Test
  void aSegmentOfAnotherJournalWithTheSameKeyIsFound(@TempDir Path elsewhere) throws IOException {
    SampleJournal other = new SampleJournal(elsewhere);
    try (Journal journal = other.writer()) {
      Stream.of("x", "y", "z").forEach(text -> journal.append(entry(text)));
    }
    Files.write(sample.segment(3), Files.readAllBytes(other.segment(3)));
    assertThat(sample.flaws()).containsExactly("segment 3 does not follow the one before it");
  }

  @Test
  void aForgedDecisionIsFoundAndNobodyBuildsOnIt() throws IOException {
    LineKey own = SampleJournal.newKey();
    try (Journal forger = sample.writer(own, true, Duration.ofMinutes(1))) {
      forger.append(naming(own));
      forger.append(entry("approve"));
    }
    assertThat(sample.flaws(pin)).hasSize(2).allMatch(flaw -> flaw.contains("unknown key"));
    try (Journal journal = sample.writer(SampleJournal.KEY, true, Duration.ofSeconds(1))) {
      assertThatThrownBy(() -> journal.append(entry("d"))).isInstanceOf(RunbookException.class);
    }
    assertThat(sample.lastSegment()).isEqualTo(5);
  }

  @Test
  void aKeyThatTheOldOneIntroducedIsNoForgery() throws IOException {
    LineKey next = SampleJournal.newKey();
    try (Journal old = sample.writer();
        Journal rotated = sample.writer(next, true, Duration.ofMinutes(1))) {
      old.append(naming(next));
      rotated.append(entry("d"));
    }
    assertThat(sample.flaws(pin)).isEmpty();
    assertThat(
            JournalVerification.of(sample, List.of(SampleJournal.KEY.publicText()), List.of())
                .flaws())
        .hasSize(1);
  }

  private static JournalEntry naming(LineKey key) {
    return JournalEntry.of(
        "configuration",
        SampleJournal.BEGINNING,
        "",
        "",
        Map.of("journalKeys", Map.of("next", key.publicText())));
  }

  @Test
  void anEndThatWasCutOffIsFoundByAPinByACopyAndByARunningWriter(@TempDir Path copy)
      throws Exception {
    JournalStore copying = new CopyingStore(sample, new JournalFolder(copy));
    assertThat(JournalVerification.of(copying, List.of(), List.of()).flaws()).isEmpty();
    try (Journal journal = sample.writer(SampleJournal.KEY, true, Duration.ofSeconds(1))) {
      journal.report(entry("c")).get();
      Files.delete(sample.segment(3));
      assertThatThrownBy(() -> journal.append(entry("d"))).isInstanceOf(RunbookException.class);
    }
    assertThat(sample.flaws()).as("what remains without a pin").isEmpty();
    assertThat(sample.flaws(pin)).singleElement().asString().contains("cut off");
    assertThat(JournalVerification.of(copying, List.of(), List.of()).flaws())
        .map(Text::english)
        .containsExactly("segment 3 is missing");
  }
}
