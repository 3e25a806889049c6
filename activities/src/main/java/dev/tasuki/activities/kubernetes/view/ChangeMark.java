package dev.tasuki.activities.kubernetes.view;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The annotation by which Tasuki notices that somebody has put back what it had replaced. It names
 * the run, and has a short digest of each replaced value.
 */
public final class ChangeMark {
  public static final String ANNOTATION = "tasuki.dev/replaced";

  private static final int MOST_FIELDS = 5;
  private static final int LONGEST_FIELD = 300;
  private static final int DIGITS = 8;
  private static final String TASUKI = "tasuki";

  /**
   * A field that has its replaced value again.
   *
   * @param run the mark of the run whose change is gone
   * @param by the field manager that has set it
   * @param at when that manager last wrote the object
   */
  public record Revert(String run, String field, String by, Instant at) {}

  private ChangeMark() {}

  /**
   * The annotation for a change of these fields. Empty if none of them had a value, and for a
   * Secret, whose values must not be guessed from a digest.
   */
  public static Optional<String> of(String run, HasMetadata before, List<String> fields) {
    JsonNode object = Json.mapper().valueToTree(before);
    Map<String, String> replaced = new TreeMap<>();
    fields.stream()
        .filter(field -> field.length() <= LONGEST_FIELD && !object.at(field).isMissingNode())
        .limit(MOST_FIELDS)
        .forEach(field -> replaced.put(field, digest(object, field)));
    if (replaced.isEmpty() || before.getKind().equals("Secret")) {
      return Optional.empty();
    }
    return Optional.of(Json.write(new TreeMap<>(Map.of("run", run, "fields", replaced))));
  }

  /** The pointers of the values below {@code at} that differ afterwards, or are gone. */
  public static List<String> replaced(String at, JsonNode before, JsonNode after) {
    if (before.equals(after) || before.isMissingNode() || at.contains("/tasuki.dev~1")) {
      return List.of();
    }
    if (before.isValueNode()) {
      return List.of(at);
    }
    List<String> fields = new ArrayList<>();
    for (int i = 0; before.isArray() && i < before.size(); i++) {
      fields.addAll(replaced(at + "/" + i, before.get(i), counterpart(before.get(i), i, after)));
    }
    for (Map.Entry<String, JsonNode> field : before.properties()) {
      String step = field.getKey().replace("~", "~0").replace("/", "~1");
      fields.addAll(replaced(at + "/" + step, field.getValue(), after.path(field.getKey())));
    }
    return fields;
  }

  /** An item that has only moved within its list is not replaced. */
  private static JsonNode counterpart(JsonNode item, int index, JsonNode list) {
    return list.valueStream()
        .filter(
            other ->
                item.has("name")
                    ? item.path("name").equals(other.path("name"))
                    : item.equals(other))
        .findFirst()
        .orElse(list.path(index));
  }

  /**
   * Whether a change puts back what the last marked one replaced, as the end of a suspension does.
   */
  public static boolean isTakenBack(JsonNode before, JsonNode after) {
    JsonNode fields =
        parsed(before.at("/metadata/annotations").path(ANNOTATION).asText()).path("fields");
    return !fields.isEmpty()
        && fields
            .propertyStream()
            .limit(MOST_FIELDS)
            .allMatch(
                field ->
                    field.getKey().startsWith("/")
                        && field.getValue().asText().equals(digest(after, field.getKey())));
  }

  /** Who has reverted the last marked change. Tasuki's own undo is no revert. */
  public static Optional<Revert> revertOf(JsonNode object) {
    JsonNode mark = parsed(object.at("/metadata/annotations").path(ANNOTATION).asText());
    return mark.path("fields")
        .propertyStream()
        .limit(MOST_FIELDS)
        .filter(
            field ->
                field.getKey().startsWith("/")
                    && field.getValue().asText().equals(digest(object, field.getKey())))
        .flatMap(
            field ->
                writer(object, field.getKey()).stream()
                    .map(
                        entry ->
                            new Revert(
                                ObjectDifferences.plain(mark.path("run").asText(), 512),
                                ObjectDifferences.plain(field.getKey(), 200),
                                ObjectDifferences.plain(entry.path("manager").asText(), 128),
                                time(entry))))
        .findFirst();
  }

  /** Tasuki took the field by changing it, so whoever else owns it now has written it since. */
  private static Optional<JsonNode> writer(JsonNode object, String field) {
    List<JsonNode> entries = object.at("/metadata/managedFields").valueStream().toList();
    List<JsonNode> owners =
        entries.stream()
            .filter(entry -> owns(entry.path("fieldsV1"), object, JsonPointer.compile(field)))
            .toList();
    Instant lastOwnWrite =
        entries.stream()
            .filter(ChangeMark::isTasuki)
            .map(ChangeMark::time)
            .max(Comparator.naturalOrder())
            .orElse(Instant.EPOCH);
    return owners.stream()
        .filter(entry -> entry.has("time") && !isTasuki(entry))
        // Helm also owns what Tasuki has handed back to it.
        .filter(
            entry ->
                !entry.path("manager").asText().contains("helm")
                    || !time(entry).isBefore(lastOwnWrite))
        .max(Comparator.comparing(ChangeMark::time));
  }

  /** A map or list that is owned as a whole has no entries for its parts. */
  private static boolean owns(JsonNode owned, JsonNode value, JsonPointer rest) {
    if (owned.isMissingNode() || owned.isEmpty() || rest.matches()) {
      return !owned.isMissingNode();
    }
    if (!value.isArray()) {
      String name = rest.getMatchingProperty();
      return owns(owned.path("f:" + name), value.path(name), rest.tail());
    }
    JsonNode item = value.path(rest.getMatchingIndex());
    return owned
        .propertyStream()
        .anyMatch(
            entry -> isKeyOf(entry.getKey(), item) && owns(entry.getValue(), item, rest.tail()));
  }

  private static boolean isKeyOf(String key, JsonNode item) {
    if (key.startsWith("k:")) {
      return parsed(key.substring(2))
          .propertyStream()
          .allMatch(part -> item.path(part.getKey()).equals(part.getValue()));
    }
    return key.startsWith("v:") && parsed(key.substring(2)).equals(item);
  }

  private static boolean isTasuki(JsonNode entry) {
    return entry.path("manager").asText().equals(TASUKI);
  }

  private static Instant time(JsonNode entry) {
    return FlatFields.moment(entry.path("time").asText());
  }

  private static String digest(JsonNode object, String field) {
    return ObjectDifferences.checksum(
        object.at("/metadata/uid").asText() + field + "=" + object.at(field), DIGITS);
  }

  private static JsonNode parsed(String json) {
    try {
      return Json.mapper().readTree(json);
    } catch (JsonProcessingException e) {
      // Anybody can write an annotation; then nothing is known of a change.
      return MissingNode.getInstance();
    }
  }
}
