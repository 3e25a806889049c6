package dev.tasuki.activities.kubernetes.control;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.tasuki.activities.kubernetes.view.KeyedLists;
import dev.tasuki.activities.kubernetes.view.KeyedLists.NewEntry;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Locale;

/**
 * Commands of {@code kubectl patch} for a user's shell. They show keys of entries, and no values.
 */
final class PatchCommands {
  /** Stands for a value that the user fills in. */
  static final String BLANK = "VALUE";

  private PatchCommands() {}

  /** Gives an entry another key. It fails if the entry is no longer in its place. */
  static String setting(JsonNode object, KeyedLists.Key key, JsonNode value) {
    return setting(object, key, value.toString());
  }

  private static String setting(JsonNode object, KeyedLists.Key key, String json) {
    ArrayNode patch = Json.mapper().createArrayNode();
    patch.addObject().put("op", "test").put("path", key.pointer()).set("value", key.value());
    patch
        .addObject()
        .put("op", "replace")
        .put("path", key.pointer())
        .putRawValue("value", new RawValue(json));
    return command(object, "json", patch);
  }

  /** The same with a {@link #BLANK} for the new key. */
  static String settingBlank(JsonNode object, KeyedLists.Key key) {
    return setting(object, key, key.value().isTextual() ? Json.write(BLANK) : BLANK);
  }

  /** Removes entries by their keys, all at once, since one may refer to another. */
  static String removing(JsonNode object, List<NewEntry> entries) {
    ObjectNode patch = Json.mapper().createObjectNode();
    for (NewEntry entry : entries) {
      ObjectNode at = patch.withObject(JsonPointer.compile(entry.holder()));
      for (KeyedLists.Item item : entry.path()) {
        at = entryIn(at.withArrayProperty(item.list()), item);
      }
      at.put("$patch", "delete");
    }
    return command(object, "strategic", patch);
  }

  private static ObjectNode entryIn(ArrayNode list, KeyedLists.Item item) {
    for (JsonNode entry : list) {
      if (entry instanceof ObjectNode known && known.path(item.key()).equals(item.value())) {
        return known;
      }
    }
    return list.addObject().set(item.key(), item.value());
  }

  /** The API server allows no character in the names of these kinds that a shell would read. */
  private static String command(JsonNode object, String type, JsonNode patch) {
    String namespace = object.at("/metadata/namespace").asText();
    return String.join(
        " ",
        "kubectl",
        "patch",
        object.path("kind").asText().toLowerCase(Locale.ROOT),
        object.at("/metadata/name").asText() + (namespace.isEmpty() ? "" : " -n " + namespace),
        "--type=" + type,
        "-p",
        quoted(patch.toString()));
  }

  /**
   * A key may contain any character. JSON escapes keep it from closing the quotes, controlling a
   * terminal, or changing when a front end joins lines.
   */
  private static String quoted(String json) {
    StringBuilder quoted = new StringBuilder("'");
    json.chars()
        .forEach(one -> {
          if (one == '\'' || one <= ' ' || one > '~') {
            quoted.append("\\u%04x".formatted(one));
          } else {
            quoted.append((char) one);
          }
        });
    return quoted.append('\'').toString();
  }
}
