package dev.tasuki.runbook.check.input;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.re2j.Pattern;
import dev.tasuki.runbook.expression.TemplateText;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PartlyFixedTextTest {
  private static final String NAME = "[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?";

  private static boolean canMatch(String pattern, String template) {
    return PartlyFixedText.canMatch(pattern, TemplateText.parse(template));
  }

  @ParameterizedTest
  @ValueSource(strings = {"${x}", "a-${x}", "${x}-${y}", "${x}.b", "shop-${x}-0", "plain"})
  void whatAnExpressionCanCompleteMatches(String template) {
    assertThat(canMatch(NAME, template)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"${x}\n", "-${x}", "${x}-", "A${x}", "${x} ${y}", "a_${x}", "no name"})
  void whatNoExpressionCanCompleteDoesNot(String template) {
    assertThat(canMatch(NAME, template)).isFalse();
  }

  /** With no expression in it, it is the pattern itself. */
  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      delimiter = ';',
      value = {
        "a{2,3}; a",
        "a{2,3}; aaa",
        "a{2,3}; aaaa",
        "(ab|c)*d; ababcd",
        "(ab|c)*d; aba",
        "(?:x|yz)+; xyzx",
        "[^a-c]+?; d",
        "[^a-c]+?; b",
        "\\d\\.\\d+; 1.30",
        "\\d\\.\\d+; 1x30",
        "[-\\w.]*; a-b_c.d",
        "[]a]+; ]a",
        "a{0}b; b",
        "x?y{2}; yy",
        "^a$; a",
        "\\S+; a b",
        ".*; any",
      })
  void textWithoutExpressionsIsMatchedAsAWhole(String pattern, String text) {
    assertThat(canMatch(pattern, text)).isEqualTo(Pattern.matches(pattern, text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"(?i)a", "\\pL+", "\\bx", "[[:alpha:]]+", "(a{0,1000}){0,1000}"})
  void whatCannotBeToldIsLeftToTheRun(String pattern) {
    assertThat(canMatch(pattern, "${x}!")).isTrue();
  }
}
