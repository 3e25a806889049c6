package dev.tasuki.starter.alert.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PromQlLabelsTest {
  private static RuleSeries of(String expression) {
    return PromQlLabels.of(
        expression,
        (metric, _) ->
            new RuleSeries(
                metric.equals("ab") ? Map.of("a", "1", "b", "1") : Map.of("a", "1", "c", "1"),
                _ -> false,
                List.of()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '~',
      textBlock =
          """
          rate(ab[5m:1m] offset -1h) > bool 1e-3 ; a b
          sum(ab) ;
          SUM(ab) BY (a, c) ; a
          max without (a) (ab) ; b
          topk by (a) (1, ab) ; a b
          1 - ab / on (a) ac ; a
          ab > ignoring (b, c) ac ; a
          ab * on (a) group_left (c) ac ; a b c
          ab * on (a) group_right ac ; a c
          ab and on (a) ac ; a b
          ab unless on (a) ac / on () ac ; a b
          time() - scalar(ab) < ac ; a c
          absent(ab{job="x", b!="y"}) ; job
          label_replace(ab, "d", "$1", "b", "(.*)") ; a b d
          label_replace(ab, "d", "$1", "c", "(.*)") ; a b
          histogram_quantile(0.9, sum by (le, a) (ab{le="1"})) ; a
          {__name__="ab", b=""} # comment ; a
          """)
  void labelsAreKeptAndDroppedAsPrometheusDoes(String expression, @Nullable String labels) {
    assertThat(String.join(" ", new TreeSet<>(of(expression).labels().keySet())))
        .isEqualTo(labels == null ? "" : labels);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "sum(ab", "ab >", "ab ac", "ab{a=", "ab > {{ .Values.limit }}", "ab > $limit"})
  void whatIsNoPromQlIsRefused(String expression) {
    assertThatThrownBy(() -> of(expression)).isInstanceOf(PromQlTokens.Unreadable.class);
  }
}
