package dev.tasuki.activities.script.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PollPausesTest {
  @Test
  void thePauseOfEachScriptDoublesUpToTenSeconds() {
    PollPauses pauses = new PollPauses();

    assertThat(Stream.generate(() -> pauses.next("long").toSeconds()).limit(6))
        .containsExactly(1L, 2L, 4L, 8L, 10L, 10L);
    assertThat(pauses.next("new")).hasSeconds(1);
  }
}
