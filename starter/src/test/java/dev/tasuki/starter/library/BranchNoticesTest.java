package dev.tasuki.starter.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.notice.Notice;
import dev.tasuki.runbook.library.BranchCommit;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BranchNoticesTest {
  private static final Instant NOW = Instant.parse("2026-11-28T09:00:00Z");

  /** By key, as Temporal keeps them for all starters. */
  private final Map<List<String>, Notice> posted = new LinkedHashMap<>();

  @TempDir private Path folder;

  private BranchNotices starter() throws IOException {
    return new BranchNotices(
        TeamFiles.configuration(
            folder,
            """
            runbooks: { repository: team, branch: main }
            systems: { git: { kind: github, repositories: { team: { project: acme/runbooks } } } }
            """),
        (notice, key) -> posted.putIfAbsent(key, notice),
        InstantSource.fixed(NOW));
  }

  private static Optional<BranchCommit> commit(String hash) {
    return Optional.of(new BranchCommit("acme/runbooks:main", hash));
  }

  private static SourceState good(String hash) {
    return new SourceState(Optional.empty(), commit(hash), Optional.empty(), Optional.empty());
  }

  private static SourceState unreadableFor(Duration time) {
    SourceState.Outage outage = new SourceState.Outage(NOW.minus(time), Text.literal("HTTP 503"));
    return new SourceState(Optional.empty(), commit("a1"), Optional.empty(), Optional.of(outage));
  }

  @Test
  void twoStartersTellOnceOfABrokenCommitAndOnceOfItsCorrection() throws IOException {
    SourceState.Refusal refusal = new SourceState.Refusal(commit("b2"), Text.literal("a typo"));
    SourceState broken =
        new SourceState(Optional.empty(), commit("a1"), Optional.of(refusal), Optional.empty());
    List<BranchNotices> starters = List.of(starter(), starter());
    for (SourceState state : List.of(good("a1"), broken, broken, good("c3"), good("d4"))) {
      starters.forEach(starter -> starter.tell(state));
    }
    assertThat(posted.values())
        .map(one -> one.whyText().english())
        .containsExactly("a typo", "In force: c3 of acme/runbooks:main");
  }

  @Test
  void onlyALongOutageIsTold() throws IOException {
    BranchNotices starter = starter();
    starter.tell(unreadableFor(Duration.ofMinutes(1)));
    starter.tell(good("a1"));
    assertThat(posted).isEmpty();
    starter.tell(unreadableFor(Duration.ofMinutes(5)));
    starter.tell(good("a1"));
    assertThat(posted.values())
        .map(Notice::kind)
        .containsExactly(Notice.Kind.BRANCH_REFUSED, Notice.Kind.BRANCH_IN_FORCE);
  }
}
