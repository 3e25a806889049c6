package dev.tasuki.catalogue.declared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tasuki.sdk.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The SDK has no dependency, so it has its own parser. Jackson reads what it writes. */
final class SdkJsonTest {
  private static final ObjectMapper JACKSON =
      new ObjectMapper()
          .enable(
              DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
              DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
  private static final List<String> SCALARS =
      List.of(
          "true",
          "false",
          "null",
          "-0",
          "0.1",
          "1E+400",
          "2e-7",
          "9223372036854775807",
          "9223372036854775808",
          "-0.12345678901234567890123",
          "\"\"",
          "\"日本😀\"",
          "\"\\\"\\\\\\/\\b\\f\\n\\r\\t\"",
          "\"\\u0000\\ud83d\\u00E9\"");
  private static final String NOISE = "{}[],:\"\\ \n\t01-+.ux'";

  private final Random random = new Random(1);

  @Test
  void theSdkAcceptsRejectsAndPreservesWhatJacksonDoes() throws Exception {
    int rejected = 0;
    for (int i = 0; i < 5000; i++) {
      String text = mutated("[" + value(3) + "]");
      JsonNode expected;
      try {
        expected = JACKSON.readTree(text);
      } catch (JsonProcessingException e) {
        assertThatThrownBy(() -> Json.parse(text), "%s", text)
            .isInstanceOf(IllegalArgumentException.class);
        rejected++;
        continue;
      }
      JsonNode written =
          JACKSON.readTree(
              new String(
                  Json.parse(text).toString().getBytes(StandardCharsets.UTF_8),
                  StandardCharsets.UTF_8));
      assertThat(written).as("%s", text).isEqualTo(expected);
    }
    assertThat(rejected).isBetween(1000, 4000);
  }

  private String mutated(String text) {
    int at = random.nextInt(text.length());
    String inserted =
        random.nextBoolean() ? "" : String.valueOf(NOISE.charAt(random.nextInt(NOISE.length())));
    return text.substring(0, at) + inserted + text.substring(at + random.nextInt(2));
  }

  private String value(int depth) {
    Stream<String> items = Stream.generate(() -> value(depth - 1)).limit(random.nextInt(4));
    return switch (depth == 0 ? 0 : random.nextInt(3)) {
      case 0 -> SCALARS.get(random.nextInt(SCALARS.size()));
      case 1 -> items.collect(Collectors.joining(", ", "[", "]"));
      default ->
          items
              .map(item -> "\"k" + random.nextInt(9) + "\" :" + item)
              .collect(Collectors.joining(",\n", "{", "}"));
    };
  }
}
