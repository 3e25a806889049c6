package dev.tasuki.catalogue.answer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Masks an object whose difference approvers will read. Besides what results hide, it hides what
 * {@link FieldPlace} hides in a difference of the object's manifest.
 *
 * @param mask makes the mark for a path and its value
 */
public record DifferenceMasking(BiFunction<String, JsonNode, String> mask) {
  private static final Pattern ASSIGNMENT = Pattern.compile("(?s)([-\\w.]{1,100})=([^=].*)");

  /** Returns a masked copy. */
  public JsonNode in(JsonNode object) {
    return in(object, mask);
  }

  /** The same, with another mark for the values that results hide too. */
  public JsonNode in(JsonNode object, BiFunction<String, JsonNode, String> credentialMask) {
    return hide("", FieldPlace.ROOT, object, CredentialMasking.in(object, credentialMask));
  }

  /** Walks a value and its copy, in which credentials are already masked, side by side. */
  private JsonNode hide(String path, FieldPlace place, JsonNode value, JsonNode copy) {
    if (copy instanceof ObjectNode map) {
      FieldPlace object =
          value.has("metadata") || path.isEmpty()
              ? place.object(value.path("kind").asText())
              : place;
      for (Map.Entry<String, JsonNode> field : value.properties()) {
        String key = field.getKey();
        FieldPlace below = object.field(key, sibling -> value.path(sibling).asText());
        map.set(key, hide(path + "/" + key, below, field.getValue(), map.get(key)));
      }
    } else if (copy instanceof ArrayNode list) {
      for (int i = 0; i < list.size(); i++) {
        FieldPlace entry = place.entry(value.path(i - 1).asText(), value.get(i).asText());
        list.set(i, hide(path + "/" + i, entry, value.get(i), list.get(i)));
      }
    } else if (value.isTextual()) {
      return TextNode.valueOf(text(path, place, value, copy.asText()));
    }
    return copy;
  }

  /** Of an entry such as {@code --flag=value}, the name stays visible. */
  private String text(String path, FieldPlace place, JsonNode value, String shown) {
    Matcher word = ASSIGNMENT.matcher(shown);
    if (place.isEntry() && word.matches()) {
      return hides(place.assignment(word.group(1)), word.group(2))
          ? word.group(1) + "=" + mask.apply(path, value)
          : shown;
    }
    return hides(place, shown) ? mask.apply(path, value) : shown;
  }

  private static boolean hides(FieldPlace place, String text) {
    return !CredentialMasking.MARKS.matcher(text).matches()
        && place.visibility(text) != FieldPlace.Visibility.EVERYWHERE;
  }
}
