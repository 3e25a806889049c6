package dev.tasuki.diagnosis.snapshot;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One object of the Kubernetes API. Its JSON must not change afterwards. Two are equal if
 * namespace, kind and name are.
 */
public final class ApiObject {
  /** The field in which a snapshot says which tool manages the object. */
  public static final String MANAGED_BY = "managedBy";

  /**
   * Who has reverted a change by Tasuki: {@code by}, {@code field} and {@code at}. If that time is
   * not on record, {@code after} has the time of Tasuki's change. {@code by} is empty for a scaling
   * to zero, whose author is not recorded.
   */
  public static final String REVERTED = "reverted";

  /** The field in which a snapshot keeps what {@code kubectl apply} last applied. */
  public static final String LAST_APPLIED = "lastApplied";

  static final String INFERRED = "inferred";

  private final JsonNode json;
  private final String kind;
  private final String namespace;
  private final String name;
  private final String key;
  private @Nullable Instant written;

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public ApiObject(JsonNode json) {
    this.json = json;
    kind = json.path("kind").asText();
    namespace = json.path("metadata").path("namespace").asText();
    name = json.path("metadata").path("name").asText();
    key = key(kind, namespace, name);
  }

  /** Without the parts that are empty. */
  static String key(String kind, String namespace, String name) {
    return (namespace.isEmpty() ? "" : namespace + "/") + kind + (name.isEmpty() ? "" : "/" + name);
  }

  /** Such as {@code shop/Service/api}. */
  public String key() {
    return key;
  }

  @JsonValue
  public JsonNode json() {
    return json;
  }

  public String kind() {
    return kind;
  }

  public boolean is(String kind) {
    return kind().equals(kind);
  }

  /** It was not read, and is known only from what it owns. */
  public boolean inferred() {
    return json.path(INFERRED).asBoolean();
  }

  public String name() {
    return name;
  }

  public String namespace() {
    return namespace;
  }

  /** Such as {@code Service/api}. */
  public String id() {
    return kind() + "/" + name();
  }

  public JsonNode at(String pointer) {
    return ApiFields.at(json, pointer);
  }

  public String text(String pointer) {
    return at(pointer).asText("");
  }

  public long number(String pointer) {
    return at(pointer).asLong();
  }

  public List<JsonNode> list(String pointer) {
    return ApiFields.list(at(pointer));
  }

  public Map<String, String> labels() {
    return ApiFields.map(at("/metadata/labels"));
  }

  public String annotation(String name) {
    return at("/metadata/annotations").path(name).asText();
  }

  /** Whether a team has marked a state of it as intended, such as {@code idle}. */
  public boolean intends(String state) {
    return Stream.of(annotation(Workload.INTENDED).split(",", -1))
        .map(String::strip)
        .anyMatch(state::equals);
  }

  public Instant created() {
    return ApiFields.time(at("/metadata/creationTimestamp"));
  }

  /** When it was created or last written. */
  public Instant written() {
    Instant known = written;
    if (known == null) {
      known =
          ApiFields.latest(
              Stream.concat(
                  Stream.of(created()),
                  list("/metadata/managedFields").stream()
                      .map(entry -> ApiFields.time(entry.path("time")))));
      written = known;
    }
    return known;
  }

  /** When it should have been gone; absent if nobody has deleted it. */
  public Optional<Instant> deleted() {
    return Optional.of(ApiFields.time(at("/metadata/deletionTimestamp")))
        .filter(Instant.EPOCH::isBefore);
  }

  /** Kind and name of its owner; empty for none. */
  public String owner() {
    JsonNode owner = at("/metadata/ownerReferences/0");
    return owner.isMissingNode()
        ? ""
        : owner.path("kind").asText() + "/" + owner.path("name").asText();
  }

  /** The condition of this type, if it has this status. */
  public Optional<JsonNode> condition(String type, String status) {
    return list("/status/conditions").stream()
        .filter(one ->
            one.path("type").asText().equals(type) && one.path("status").asText().equals(status))
        .findFirst();
  }

  /** When any of its conditions last changed; the epoch if it has none. */
  Instant lastTransition() {
    return ApiFields.latest(
        at("/status").findValues("lastTransitionTime").stream().map(ApiFields::time));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ApiObject resource && key.equals(resource.key);
  }

  @Override
  public int hashCode() {
    return key.hashCode();
  }

  @Override
  public String toString() {
    return id();
  }
}
