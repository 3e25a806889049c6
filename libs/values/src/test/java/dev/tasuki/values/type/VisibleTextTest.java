package dev.tasuki.values.type;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class VisibleTextTest {
  @ParameterizedTest
  @ValueSource(strings = {"web\n", "web\r\n", "\tweb", "web\u00A0", "web\u202F", "we\u200Bb"})
  void whatNobodySeesIsWrittenOut(String text) {
    assertThat(VisibleText.of(text)).matches("[ -~]+").contains("\\").isNotEqualTo("web");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "web", "a b", "山田　太郎", "C:\\new"})
  void whatEverybodySeesStays(String text) {
    assertThat(VisibleText.of(text)).isEqualTo(text);
  }
}
