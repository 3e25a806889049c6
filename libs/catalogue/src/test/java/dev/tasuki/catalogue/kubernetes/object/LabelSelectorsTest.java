package dev.tasuki.catalogue.kubernetes.object;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LabelSelectorsTest {
  @ParameterizedTest
  @CsvSource({
    "app, In, web, true",
    "app, In, api, false",
    "tier, In, web, false",
    "tier, NotIn, web, true",
    "app, NotIn, web, false",
    "app, Exists, '', true",
    "app, DoesNotExist, '', false",
    "cores, Gt, 8, true",
    "cores, Lt, 16, false",
    "app, Lt, 1, false",
    "app, Equals, web, false"
  })
  void anExpressionIsJudgedAsKubernetesDoes(
      String key, String operator, String value, boolean fits) {
    JsonNode selector =
        Json.mapper()
            .valueToTree(
                Map.of(
                    "matchExpressions",
                    List.of(Map.of("key", key, "operator", operator, "values", List.of(value)))));
    assertThat(LabelSelectors.fits(selector, Map.of("app", "web", "cores", "16"))).isEqualTo(fits);
  }
}
