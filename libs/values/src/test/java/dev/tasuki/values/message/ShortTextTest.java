package dev.tasuki.values.message;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortTextTest {
  @ParameterizedTest
  @CsvSource({
    "node,4,node",
    "nodes,4,nod…",
    "nodes,1,…",
    "a𠮷田さん,3,a…",
    "a𠮷田さん,4,a𠮷…",
    "𠮷田,2,…"
  })
  void aTextIsCutToItsBoundBetweenTwoCharacters(String text, int most, String cut) {
    assertThat(ShortText.of(text, most)).isEqualTo(cut);
  }
}
