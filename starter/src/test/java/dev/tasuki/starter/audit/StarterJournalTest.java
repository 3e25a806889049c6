package dev.tasuki.starter.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class StarterJournalTest {
  private final List<JournalEntry> reported = new ArrayList<>();
  private final Journal away =
      new Journal() {
        @Override
        public void append(List<JournalEntry> entries) {
          throw new RunbookException(RunbookError.JOURNAL_UNREACHABLE, "away");
        }

        @Override
        public CompletableFuture<Void> report(JournalEntry entry) {
          reported.add(entry);
          return new CompletableFuture<>();
        }
      };

  private static SwitchRecord order(boolean paused) {
    return new SwitchRecord(
        SwitchScope.TARGET,
        "prod-a",
        paused,
        new Person("hanako", List.of()),
        "smoke",
        "click",
        Instant.EPOCH);
  }

  @Test
  void whileTheJournalIsAwayPeopleCanPauseAndCannotResume() {
    SigningKeys keys = SigningKeys.make("starter");
    Signer signer = StarterJournal.recording(keys.signer(), keys.verifier(), away);
    assertThat(keys.verifier().verify(signer.sign(order(true))).paused()).isTrue();
    assertThatThrownBy(() -> signer.sign(order(false))).hasMessage("away");
    assertThat(reported)
        .extracting(entry -> entry.person() + " " + entry.target() + " " + entry.text())
        .containsExactly("hanako prod-a pause target (smoke)");
  }
}
