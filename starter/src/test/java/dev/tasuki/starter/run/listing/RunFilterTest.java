package dev.tasuki.starter.run.listing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RunFilterTest {
  private static final Instant NOON = Instant.parse("2026-11-28T12:00:00Z");

  private static RunFilter since(String since) {
    return RunFilter.read(
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(since),
        Optional.empty(),
        Optional.empty(),
        NOON);
  }

  private static RunFilter page(int page) {
    return RunFilter.read(
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(page),
        NOON);
  }

  @Test
  void aTimeIsWrittenAsOneOrAsHowLongAgo() {
    assertThat(since("2h").since()).contains(Instant.parse("2026-11-28T10:00:00Z"));
    assertThat(since("2026-11-28T10:00:00+09:00").since())
        .contains(Instant.parse("2026-11-28T01:00:00Z"));
    assertThatThrownBy(() -> since("yesterday"))
        .hasMessageContainingAll("\"yesterday\"", "such as 2h");
  }

  @Test
  void thereIsNoPageBeforeTheFirst() {
    assertThat(page(3).page()).isEqualTo(3);
    assertThatThrownBy(() -> page(0)).hasMessageContaining("no page 0");
  }

  @Test
  void aNameThatWouldEndTheQuestionToTemporalIsRefused() {
    assertThatThrownBy(() ->
            RunFilter.read(
                Optional.empty(),
                Optional.empty(),
                Optional.of("x' OR 1=1"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                NOON))
        .hasMessageContaining("is no name");
  }
}
