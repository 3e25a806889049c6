package dev.tasuki.values.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShortListTest {
  @Test
  void aListThatIsCutCountsTheRest() {
    assertThat(ShortList.of(List.of("a", "b", "c", "d"), 2))
        .containsExactly("a", "b", "and 2 more");
    assertThat(ShortList.of(List.of("a", "b"), 2)).containsExactly("a", "b");
  }
}
