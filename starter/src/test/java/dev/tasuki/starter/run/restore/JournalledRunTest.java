package dev.tasuki.starter.run.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.journal.chain.JournalRow;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class JournalledRunTest {
  private static final String RUN = "node-replace:prod-a:abc";

  private static Stream<JournalRow> rows(String run, String... kinds) {
    return Stream.of(kinds)
        .map(kind -> new JournalRow(1, 1, Instant.EPOCH, kind, "", "prod-a", "", run, "", ""));
  }

  private static List<String> kept(Stream<JournalRow> rows, String... openInTemporal) {
    return JournalledRun.unfinished(rows, Set.of(openInTemporal)::contains).stream()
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
}
