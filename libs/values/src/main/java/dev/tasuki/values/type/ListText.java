package dev.tasuki.values.type;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Optional;

/** A list as one text, as a user types it or a script prints it. */
public final class ListText {
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private ListText() {}

  /** The lines that are not blank, without the white space around them. */
  public static List<String> lines(String text) {
    return text.replace(BYTE_ORDER_MARK, "")
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty())
        .toList();
  }

  /** Commas and line ends separate typed items. A JSON array of texts gives its items exactly. */
  public static List<String> read(String typed) {
    return asJson(typed).orElseGet(() -> lines(typed.replace(',', '\n')));
  }

  /** A text of which {@link #read} gives these items. */
  public static String write(List<String> items) {
    String plain = String.join("\n", items);
    return read(plain).equals(items) ? plain : Json.write(items);
  }

  private static Optional<List<String>> asJson(String typed) {
    try {
      JsonNode node =
          Json.mapper()
              .reader()
              .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
              .readTree(typed);
      return node.isArray() && node.valueStream().allMatch(JsonNode::isTextual)
          ? Optional.of(node.valueStream().map(JsonNode::textValue).toList())
          : Optional.empty();
    } catch (JsonProcessingException _) {
      return Optional.empty();
    }
  }
}
