package dev.tasuki.values.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class ShortListTest {
  @Test
  void aListThatIsCutCountsTheRest() {
    assertThat(ShortList.of(List.of("a", "b", "c", "d"), 2))
        .containsExactly("a", "b", "and 2 more");
    assertThat(ShortList.of(List.of("a", "b"), 2)).containsExactly("a", "b");
  }

  @Test
  void theRestIsCountedInTheLanguageOfTheReader() {
    Text list = ShortList.inWords(List.of("a", "b", "c", "d"), 2);

    assertThat(list.english()).isEqualTo("a, b, and 2 more");
    assertThat(list.in(Locale.JAPANESE)).startsWith("a").contains("2").doesNotContain("more");
  }
}
