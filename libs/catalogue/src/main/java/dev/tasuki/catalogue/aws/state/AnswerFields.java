package dev.tasuki.catalogue.aws.state;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.stream.Stream;

/** Reads fields of an answer, where absent, null and empty mean the same. */
final class AnswerFields {
  private AnswerFields() {}

  /** The {@code path} has slashes between its names. */
  static String text(JsonNode node, String path) {
    return node.at("/" + path).asText("");
  }

  static long number(JsonNode node, String path) {
    return node.at("/" + path).asLong();
  }

  static boolean isTrue(JsonNode node, String path) {
    return node.at("/" + path).asBoolean();
  }

  /** The epoch if it is absent. */
  static Instant time(JsonNode node, String path) {
    String text = text(node, path);
    return text.isEmpty() ? Instant.EPOCH : Instant.parse(text);
  }

  static Stream<JsonNode> items(JsonNode node, String path) {
    return node.at("/" + path).valueStream();
  }

  /** The item of a list that was asked for by this name. */
  static JsonNode only(JsonNode answer, String list, String name) {
    return items(answer, list)
        .findFirst()
        .orElseThrow(() ->
            new RunbookException(RunbookError.TARGET_NOT_FOUND, Text.of("aws-state.absent", name)));
  }
}
