package dev.tasuki.catalogue.aws.state;

import static dev.tasuki.catalogue.aws.state.AnswerFields.isTrue;
import static dev.tasuki.catalogue.aws.state.AnswerFields.items;
import static dev.tasuki.catalogue.aws.state.AnswerFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The answer of {@code GetEventSelectors}. A trail has basic or advanced ones, never both. */
record TrailSelectors(JsonNode answer) {
  private static final String BASIC = "eventSelectors";
  private static final String ADVANCED = "advancedEventSelectors";

  /** Whether they take all management events that change something, except excluded sources. */
  boolean recordWrites() {
    return items(answer, BASIC)
            .anyMatch(one ->
                isTrue(one, "includeManagementEvents")
                    && !text(one, "readWriteType").equals("ReadOnly"))
        || items(answer, ADVANCED)
            .anyMatch(one -> items(one, "fieldSelectors").allMatch(TrailSelectors::passesWrites));
  }

  private static boolean passesWrites(JsonNode field) {
    List<String> values = items(field, "equalsValue").map(JsonNode::asText).toList();
    return values.equals(List.of("Management"))
        || values.equals(List.of("false"))
        || (text(field, "field").equals("eventSource") && !field.path("notEquals").isEmpty());
  }

  /** {@code PutEventSelectors} replaces all of them, so the request repeats the present ones. */
  Map<String, Object> withManagementEvents(String trail) {
    boolean advanced = !answer.path(ADVANCED).isEmpty();
    Map<String, Object> category =
        Map.of("field", "eventCategory", "equalsValue", List.of("Management"));
    Object added =
        advanced
            ? Map.of("fieldSelectors", List.of(category))
            : Map.of("includeManagementEvents", true, "readWriteType", "All");
    String key = advanced ? ADVANCED : BASIC;
    Stream<JsonNode> present = items(answer, key).map(one -> withoutEmpty(one.deepCopy()));
    return Json.tree(
        Map.of("trailName", trail, key, Stream.concat(present, Stream.of(added)).toList()));
  }

  /** CloudTrail answers with empty lists that it refuses in a request. */
  private static JsonNode withoutEmpty(JsonNode value) {
    value.forEach(TrailSelectors::withoutEmpty);
    if (value instanceof ObjectNode fields) {
      fields.removeIf(
          field -> field.isContainerNode() ? field.isEmpty() : field.asText("").isEmpty());
    }
    return value;
  }
}
