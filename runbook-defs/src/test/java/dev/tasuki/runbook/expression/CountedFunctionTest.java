package dev.tasuki.runbook.expression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.definition.Expression;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CountedFunctionTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      textBlock =
          """
          counted(0, "pod")                     → 0 pods
          counted(1, "pod")                     → 1 pod
          counted(1.0, "hour")                  → 1 hour
          counted(1.5, "hour")                  → 1.5 hours
          counted(params.text, "shard")         → 1 shard
          counted(1, "pod is", "pods are")      → 1 pod is
          counted(11, "pod is", "pods are")     → 11 pods are
          """)
  void onlyOneIsSingular(String expression, String text) {
    Bindings bindings = Bindings.of(Map.of("params", Map.of("text", "1")));

    assertThat(Expressions.evaluate(new Expression(expression), bindings)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      textBlock =
          """
          size(vars.pods)                 → true
          counted(size(vars.pods), "Pod") → true
          size(vars.nodes)                → false
          counted(size(vars.nodes), "pod") → false
          """)
  void aTranslationShowsTheSameNumberWithOrWithoutAWord(String translated, boolean fits) {
    assertThat(TranslatedExpression.fits("counted(size(vars.pods), \"pod\")", translated, "ja"))
        .isEqualTo(fits);
  }
}
