package dev.tasuki.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JsonBindingTest {
  record Item(int count, Optional<String> note) {
    Item {
      if (count < 0) {
        throw new Refusal("The count is negative.");
      }
    }
  }

  private record Order(
      Map<String, List<Item>> items,
      Risk risk,
      Duration within,
      Instant at,
      double rate,
      Json extra) {}

  @Test
  void aRecordIsReadLenientlyAndWrittenInOneForm() {
    Order order =
        Json.parse(
                """
                {"items": {"a": [{"count": 2.0, "note": null, "unknown": 1}]}, "risk": "DANGEROUS",
                 "within": "1m30s", "at": "2026-01-31T18:00:00+09:00", "rate": 1, "extra": [true]}
                """)
            .as(Order.class);

    assertThat(Json.of(order))
        .hasToString(
            """
            {"items":{"a":[{"count":2}]},"risk":"DANGEROUS",\
            "within":"PT1M30S","at":"2026-01-31T09:00:00Z","rate":1.0,"extra":[true]}\
            """);
    assertThat(Json.of(order).as(Order.class)).isEqualTo(order);
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "1.5", "3000000000", "1e30", "\"s3cret\"", "[]"})
  void aMissingOrWrongValueIsNamedButNotQuoted(String count) {
    assertThatThrownBy(
            () -> Json.parse("{\"items\":{\"a\":[{\"count\":" + count + "}]}}").as(Order.class))
        .hasMessageContaining("$.items.a[0].count")
        .hasMessageNotContaining(count);
  }

  @Test
  void aRecordCanRefuseItsValues() {
    assertThatThrownBy(() -> Json.parse("{\"count\":-1}").as(Item.class))
        .isInstanceOf(Refusal.class);
  }

  @Test
  void whatJsonCannotHoldIsRefused() {
    List<Object> cycle = new ArrayList<>();
    cycle.add(List.of(cycle));
    for (Object value : List.of(Double.NaN, Map.of(1, 2), new Object(), cycle)) {
      assertThatThrownBy(() -> Json.of(value)).isInstanceOf(IllegalArgumentException.class);
    }
    assertThatThrownBy(() -> Json.parse("[".repeat(100_000))).hasMessageContaining("200 levels");
  }

  @Test
  void aPreviewCopiesItsFactsAndFallsBackToEnglish() {
    Set<String> pods = new TreeSet<>(List.of("a", "b")).descendingSet();
    Preview preview = Preview.of("One.").effect("Two.").ja("二。").fact("pods", pods);
    pods.clear();

    assertThat(preview.facts()).isEqualTo(Map.of("pods", List.of("a", "b")));
    assertThat(preview.effectsJa()).containsExactly("One.", "二。");
    assertThatThrownBy(() -> preview.fact("pods", 1)).hasMessageContaining("a name of its own");
    assertThatThrownBy(() -> preview.fact("owner", Optional.empty()))
        .hasMessageContaining("has no value");
  }
}
