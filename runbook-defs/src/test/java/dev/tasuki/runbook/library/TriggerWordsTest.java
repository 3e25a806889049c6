package dev.tasuki.runbook.library;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TriggerWordsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '~',
      textBlock =
          """
          alert.failure == "image-pull"; The alert reports “An image cannot be pulled” (`image-pull`).; アラートの内容が「イメージを取得できない」（`image-pull`）である。
          !(alert.severity in ["low", "info"]) && alert.labels.?pod.orValue("") == ""; The severity is not `low` or `info`. The label `pod` is not given.; 重大度が `low`、`info` のいずれでもない。ラベル `pod` がない。
          alert.name == "A" || alert.name == "B" && has(alert.object.node); The alert's name is `A`, or (the alert's name is `B`, and the node is given).; アラート名が `A` である、または（アラート名が `B` である、かつノードがある）。
          alert.labels.?a.orValue("b") == "b"; The whole condition: `alert.labels.?a.orValue("b") == "b"`; 条件の全体: `alert.labels.?a.orValue("b") == "b"`
          """)
  void aConditionIsSaidInWordsOnlyWhereTheyAreTrue(
      String condition, String english, String japanese) {
    assertThat(new TriggerWords(PageLanguage.ENGLISH).condition(condition)).isEqualTo(english);
    assertThat(new TriggerWords(PageLanguage.JAPANESE).condition(condition)).isEqualTo(japanese);
  }
}
