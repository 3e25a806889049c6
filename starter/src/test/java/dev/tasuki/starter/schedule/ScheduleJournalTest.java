package dev.tasuki.starter.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.chain.JournalNames;
import dev.tasuki.journal.store.JournalFolder;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScheduleJournalTest {
  private static final SigningKeys KEY = SigningKeys.make("journal");
  private static final Secrets SECRETS = Secrets.of(Map.of("KEY", KEY.privateText()));

  @TempDir Path folder;
  private Instant now = Instant.parse("2027-01-01T00:00:00Z");

  private TasukiConfiguration side(String name, String other) throws IOException {
    Path own = Files.createDirectories(folder.resolve(name));
    String yaml =
        """
        journal:
          folder: "%s"
          signing: { id: journal, key: "env:KEY" }
          verifying: [{ id: journal, public: "%s" }]
        failover: { cluster: %s, other-journal: { folder: "%s" } }
        """
            .formatted(own, KEY.publicText(), name, folder.resolve(other));
    return ConfigurationReader.read(folder.resolve("tasuki.yml"), yaml, new TreeMap<>(), _ -> {})
        .configuration()
        .orElseThrow();
  }

  private void record(TasukiConfiguration side, String what, String id) {
    now = now.plusSeconds(1);
    try (Journal journal = Journals.open("starter", side, SECRETS, InstantSource.system())) {
      journal.append(
          JournalEntry.of("schedule", now, "taro", what, Map.of("schedule", id, "reason", "why")));
    }
  }

  @Test
  void theLastWordOfEitherSideCountsEvenAfterTheOtherHasGone() throws IOException {
    TasukiConfiguration osaka = side("osaka", "tokyo");
    TasukiConfiguration tokyo = side("tokyo", "osaka");
    ScheduleJournal pauses = new ScheduleJournal(osaka, SECRETS, Journal.NONE);
    record(tokyo, "pause", "resumed-here");
    record(osaka, "resume", "resumed-here");
    record(osaka, "resume", "paused-there");
    record(tokyo, "pause", "paused-there");

    pauses.followOtherSide();
    Files.move(folder.resolve("tokyo"), folder.resolve("gone"));
    pauses.followOtherSide();

    assertThat(pauses.read().notes()).isEqualTo(Map.of("paused-there", "taro: why"));
  }

  @Test
  void aScheduleThatWasDeletedAndMadeAgainHasNoPause() throws IOException {
    TasukiConfiguration osaka = side("osaka", "tokyo");
    ScheduleJournal pauses = new ScheduleJournal(osaka, SECRETS, Journal.NONE);
    record(osaka, "pause", "nightly");
    record(osaka, "retire", "nightly");
    assertThat(pauses.read().notes()).containsOnlyKeys("nightly");

    record(osaka, "delete", "nightly");
    record(osaka, "create", "nightly");

    assertThat(pauses.read().notes()).isEmpty();
  }

  @Test
  void anEntryThatWasEditedIsNotBelieved() throws IOException {
    TasukiConfiguration osaka = side("osaka", "tokyo");
    record(osaka, "pause", "nightly");
    Path segment = folder.resolve("osaka").resolve(lastSegment());
    String edited = Files.readString(segment).replace("\"pause\"", "\"resume\"");
    Files.delete(segment);
    Files.writeString(segment, edited);

    assertThatThrownBy(new ScheduleJournal(osaka, SECRETS, Journal.NONE)::read)
        .isInstanceOfSatisfying(
            RunbookException.class,
            it -> assertThat(it.error()).isEqualTo(RunbookError.JOURNAL_DAMAGED));
  }

  private String lastSegment() throws IOException {
    return JournalNames.segment(new JournalFolder(folder.resolve("osaka")).lastSegment());
  }
}
