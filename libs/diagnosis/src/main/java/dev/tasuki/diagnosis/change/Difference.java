package dev.tasuki.diagnosis.change;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One value that differs between two trees.
 *
 * @param path such as {@code containers.api.env.PORT}; a name that stands twice ends in {@code #2}
 * @param before empty if there was none
 * @param after empty if there is none
 */
public record Difference(String path, String before, String after) {
  private static final int SHOWN = 80;

  /** Defaults that the API server fills in, which would obscure the requested change. */
  private static final Pattern DEFAULTED =
      Pattern.compile(
          ".*\\.(terminationMessageP\\w+|imagePullPolicy|successThreshold|scheme|protocol|defaultMode)=.*|.*\\.(timeoutSeconds=1|periodSeconds=10|failureThreshold=3)|(spec\\.)?serviceAccount=.*");

  /** Leaf by leaf. The entries of a list are matched by their names, if they have some. */
  public static List<Difference> between(JsonNode from, JsonNode to) {
    Map<String, String> before = new LinkedHashMap<>();
    Map<String, String> after = new LinkedHashMap<>();
    leaves("", from, before);
    leaves("", to, after);
    return Stream.concat(after.keySet().stream(), before.keySet().stream())
        .distinct()
        .map(path ->
            new Difference(path, before.getOrDefault(path, ""), after.getOrDefault(path, "")))
        .filter(one -> !one.before.equals(one.after) && !one.isOfADefault())
        .toList();
  }

  private boolean isOfADefault() {
    return (before.isEmpty() || after.isEmpty())
        && DEFAULTED.matcher(path + "=" + before + after).matches();
  }

  private static void leaves(String path, JsonNode node, Map<String, String> into) {
    String prefix = path.isEmpty() ? "" : path + ".";
    if (node.isObject()) {
      node.properties().forEach(field -> leaves(prefix + field.getKey(), field.getValue(), into));
      if (path.endsWith(".emptyDir") && node.isEmpty()) {
        into.put(path, "{}");
      }
    } else if (node.isArray() && node.path(0).isValueNode()) {
      into.put(path, String.join(" ", ApiFields.texts(node)));
    } else if (node instanceof ArrayNode entries) {
      Map<String, Integer> seen = new HashMap<>();
      for (int i = 0; i < entries.size(); i++) {
        JsonNode entry = entries.get(i);
        String name = entry.path("name").asText(String.valueOf(i));
        int times = seen.merge(name, 1, Integer::sum);
        leaves(prefix + name + (times > 1 ? "#" + times : ""), content(path, entry), into);
      }
    } else if (node.isValueNode() && !node.isNull()) {
      into.put(path, node.asText().isEmpty() ? "\"\"" : node.asText());
    }
  }

  /** An entry without its name, which is in the path. */
  private static JsonNode content(String list, JsonNode entry) {
    if (list.endsWith("env") && !entry.has("valueFrom")) {
      return TextNode.valueOf(entry.path("value").asText());
    }
    return entry instanceof ObjectNode named && named.size() > 1
        ? named.deepCopy().without("name")
        : entry;
  }

  Change asChange(ApiObject object, Instant at, String by) {
    return new Change(
        at,
        object.namespace(),
        object.id(),
        ShortText.of(by, 128),
        ShortText.of(path, 200),
        ShortText.of(before, 200),
        ShortText.of(after, 200));
  }

  public Text text() {
    int same = Math.max(0, Arrays.mismatch(before.toCharArray(), after.toCharArray()));
    // Long values are shown from where they begin to differ.
    int from = same > SHOWN - 20 ? same - 20 : 0;
    return Text.join(": ", path, Text.join(" → ", shown(before, from), shown(after, from)));
  }

  private static Text shown(String value, int from) {
    return value.isEmpty()
        ? Text.of("template.nothing")
        : Text.literal((from > 0 ? "…" : "") + ShortText.of(value.substring(from), SHOWN));
  }
}
