package dev.tasuki.activities.kubernetes.view;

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
 * The annotation used to detect that a change by Tasuki was reverted. It holds the run and a short
 * digest of each replaced value.
 */
public final class ChangeMark {
  public static final String ANNOTATION = "tasuki.dev/replaced";

  /** The annotation where it has to stay, and nothing is replaced. */
  public static final String NONE = "{}";

  /** The field that autoscalers set. */
  public static final String REPLICAS = "/spec/replicas";

  private static final int MOST_FIELDS = 5;
  private static final int LONGEST_FIELD = 300;
  private static final int DIGITS = 8;
  private static final String TASUKI = "tasuki";

  /**
   * A field that has its replaced value again.
   *
   * @param run the mark of the run whose change is gone
   * @param by the field manager that has set it; empty if that is not on record
   * @param at when that manager last wrote the object; absent if it used the scale subresource
   * @param after when Tasuki last wrote the object
   */
  public record Revert(String run, String field, String by, Optional<Instant> at, Instant after) {}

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
    return List.copyOf(fields);
  }

  /** An item that has only moved within its list is not replaced. */
  private static JsonNode counterpart(JsonNode item, int index, JsonNode list) {
    return list.valueStream()
        .filter(other ->
            item.has("name") ? item.path("name").equals(other.path("name")) : item.equals(other))
        .findFirst()
        .orElse(list.path(index));
  }

  /**
   * Whether a change puts back what the last marked one replaced, as the end of a suspension does.
   */
  public static boolean isTakenBack(JsonNode before, JsonNode after) {
    JsonNode fields = markOf(before).path("fields");
    return !fields.isEmpty()
        && fields
            .propertyStream()
            .limit(MOST_FIELDS)
            .allMatch(field ->
                field.getKey().startsWith("/")
                    && field.getValue().asText().equals(digest(after, field.getKey())));
  }

  /**
   * Who has reverted the last marked change. Tasuki's own undo is no revert, and neither is the
   * decision of an autoscaler.
   */
  public static Optional<Revert> revertOf(JsonNode object) {
    JsonNode mark = markOf(object);
    return mark.path("fields")
        .propertyStream()
        .limit(MOST_FIELDS)
        .filter(field ->
            field.getKey().startsWith("/")
                && field.getValue().asText().equals(digest(object, field.getKey())))
        .flatMap(field ->
            writer(object, field.getKey()).map(by -> revert(object, field.getKey(), by)).stream())
        .findFirst();
  }

  private static Revert revert(JsonNode object, String field, JsonNode writer) {
    return new Revert(
        ObjectDifferences.plain(markOf(object).path("run").asText(), 512),
        ObjectDifferences.plain(field, 200),
        manager(writer),
        writer.has("time") ? Optional.of(time(writer)) : Optional.empty(),
        lastOwnWrite(object));
  }

  /** The field manager of an autoscaler that has set the replicas since this run did. */
  public static Optional<String> autoscalerSince(String run, JsonNode object) {
    JsonNode mark = markOf(object);
    if (!mark.path("run").asText().equals(run) || !mark.path("fields").has(REPLICAS)) {
      return Optional.empty();
    }
    return FieldOwners.of(object, REPLICAS).stream()
        .filter(FieldOwners::isAutoscaler)
        .findFirst()
        .map(ChangeMark::manager);
  }

  /** Tasuki took the field by changing it, so whoever else owns it now has written it since. */
  private static Optional<JsonNode> writer(JsonNode object, String field) {
    List<JsonNode> owners = FieldOwners.of(object, field);
    if (owners.stream().anyMatch(FieldOwners::isAutoscaler)) {
      return Optional.empty();
    }
    // Whoever sets zero through the scale subresource leaves the field without an owner.
    if (owners.isEmpty() && field.equals(REPLICAS) && object.at(REPLICAS).asLong(1) == 0) {
      return Optional.of(MissingNode.getInstance());
    }
    Instant lastOwnWrite = lastOwnWrite(object);
    return owners.stream()
        .filter(entry -> (entry.has("time") || FieldOwners.isScaling(entry)) && !isTasuki(entry))
        // Helm also owns what Tasuki has handed back to it.
        .filter(entry -> !manager(entry).contains("helm") || !time(entry).isBefore(lastOwnWrite))
        .max(Comparator.comparing(ChangeMark::time));
  }

  private static Instant lastOwnWrite(JsonNode object) {
    return object
        .at("/metadata/managedFields")
        .valueStream()
        .filter(ChangeMark::isTasuki)
        .map(ChangeMark::time)
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  private static String manager(JsonNode entry) {
    return ObjectDifferences.plain(entry.path("manager").asText(), 128);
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

  private static JsonNode markOf(JsonNode object) {
    return FieldOwners.parsed(object.at("/metadata/annotations").path(ANNOTATION).asText());
  }
}
