package dev.tasuki.runbook.draft.command;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.LinkedHashMap;
import java.util.Map;

/** JSON that is written in a command, as a tree that a runbook can hold. */
final class JsonArgument {
  private static final ObjectMapper STRICT =
      new ObjectMapper()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);

  private JsonArgument() {}

  static Object read(String text) {
    try {
      return tree(STRICT.readTree(text), text);
    } catch (JsonProcessingException _) {
      throw new NotUnderstoodException("draft.why.value", text);
    }
  }

  private static Object tree(JsonNode node, String text) {
    if (node.isObject()) {
      Map<String, Object> map = new LinkedHashMap<>();
      node.properties().forEach(one -> map.put(one.getKey(), tree(one.getValue(), text)));
      return map;
    }
    if (node.isArray()) {
      return node.valueStream().map(one -> tree(one, text)).toList();
    }
    if (node.isTextual()) {
      return node.textValue();
    }
    if (node.isBoolean()) {
      return node.booleanValue();
    }
    if (node.isNumber()) {
      return node.numberValue();
    }
    // A runbook would leave a null out, where the command takes a field away.
    throw new NotUnderstoodException("draft.why.value", node.isNull() ? "null" : text);
  }
}
