package dev.tasuki.runs.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TerminalTextTest {
  @ParameterizedTest
  @CsvSource({"a, 1", "ｱ, 1", "✓, 1", "襷, 2", "￥, 2", "㈱, 2", "✅, 2", "🎽, 2"})
  void aWideCharacterTakesTwoColumns(String character, int columns) {
    assertThat(TerminalText.width(character)).isEqualTo(columns);
  }
}
