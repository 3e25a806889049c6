package dev.tasuki.starter.run.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.journal.chain.ChainedJournal;
import dev.tasuki.journal.chain.JournalPair;
import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.store.JournalFolder;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signature.LineKey;
import dev.tasuki.runs.signature.SigningKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JournalledRunTest {
  private static final String RUN = "node-replace:prod-a:abc";

  private static Stream<JournalRow> rows(String run, String... kinds) {
    return Stream.of(kinds)
        .map(kind -> new JournalRow(1, 1, Instant.EPOCH, kind, "", "prod-a", "", run, "", ""));
  }

  private static List<String> kept(Stream<JournalRow> rows, String... openInTemporal) {
    return JournalledRun.unfinished(rows, Set.of(openInTemporal)::contains, false).stream()
        .flatMap(run -> run.rows().stream())
        .map(JournalRow::kind)
        .toList();
  }

  @Test
  void nothingIsKeptOfAFinishedRunEvenIfAnOutcomeFollowsItsEnd() {
    assertThat(kept(rows(RUN, "start", "intent", "end", "outcome"))).isEmpty();
  }

  @Test
  void anEndedRunThatIsOpenInTemporalIsKeptWhole() {
    assertThat(kept(rows(RUN, "start", "decision", "end"), RUN))
        .containsExactly("start", "decision", "end");
  }

  @Test
  void theEndOfAChildDoesNotFinishItsParent() {
    assertThat(kept(Stream.concat(rows(RUN, "start"), rows(RUN + ":target1", "start", "end"))))
        .containsExactly("start", "start", "end");
  }

  @Test
  void anIdThatIsUsedAgainMeansItsLastRun() {
    String[] kinds = {"start", "decision", "end", "start", "intent"};
    assertThat(kept(rows(RUN, kinds))).containsExactly("start", "intent");
    assertThat(kept(rows(RUN, kinds), RUN)).containsExactly("start", "intent");
  }

  @Test
  void aStepThatFailedHalfwayMayHaveMadeAChange(@TempDir Path folder) throws IOException {
    JournalStore store = new JournalFolder(folder);
    LineKey key = new LineKey("test", SigningKeys.make("test").privateText());
    ChainedJournal.Writer writer =
        new ChainedJournal.Writer(
            "worker",
            key,
            List.of(key.publicText()),
            true,
            Duration.ofMinutes(1),
            () -> Instant.EPOCH);
    try (Journal journal = new ChainedJournal(store, writer)) {
      for (String result : List.of("changed", "unchanged", "failed", "not-done", "unknown")) {
        for (String kind : List.of("intent", "outcome")) {
          journal
              .report(
                  JournalEntry.of(kind, Instant.EPOCH, "", "", Map.of("result", result))
                      .about(RUN, result))
              .join();
        }
      }
    }
    JournalledRun run = new JournalledRun(RUN, JournalSearch.ofRun(RUN).in(store).toList());

    assertThat(run.changes(new JournalPair(store, Optional.empty())))
        .map(change -> change.intent().step() + " " + change.certain())
        .containsExactly("changed true", "failed false", "unknown false");
  }
}
