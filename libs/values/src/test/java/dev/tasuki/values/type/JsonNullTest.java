package dev.tasuki.values.type;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class JsonNullTest {
  @Test
  void nullIsHiddenFromExpressionsAndWrittenAgain() {
    Object json = Json.read("{\"rules\": [[\"*\", null]], \"none\": null}", Object.class);

    Object value = Values.fromJson(json, new ValueType.Dyn());

    assertThat(value).isEqualTo(Map.of("rules", List.of(List.of("*"))));
    assertThat(Values.toJson(value)).isEqualTo(json);
  }
}
