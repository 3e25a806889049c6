package dev.tasuki.sandbox.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The objects, by resource and key. Not thread-safe: callers hold the fake's lock, and whoever
 * changes an object stores it again.
 */
final class ObjectStore {
  private static final int REMEMBERED = 1000;

  private final Deque<Change> changes = new ArrayDeque<>();
  private final TreeMap<String, TreeMap<String, ObjectNode>> objects = new TreeMap<>();
  private final InstantSource clock;
  private long version = 1000;

  /** The oldest version after which all changes are remembered. */
  private long remembered = version;

  /** An event of a watch. Its object must not be changed. */
  record Change(long version, String type, Resource resource, ObjectNode object) {}

  ObjectStore(InstantSource clock) {
    this.clock = clock;
  }

  Instant now() {
    return clock.instant();
  }

  /** The time as objects hold it. */
  String timestamp() {
    return now().truncatedTo(ChronoUnit.SECONDS).toString();
  }

  long version() {
    return version;
  }

  /** A copy. */
  Optional<ObjectNode> find(Resource resource, String key) {
    return Optional.ofNullable(of(resource).get(key)).map(ObjectNode::deepCopy);
  }

  /** Copies, by key. */
  List<ObjectNode> all(Resource resource) {
    return of(resource).values().stream().map(ObjectNode::deepCopy).toList();
  }

  /** Copies of those that meet a condition, which must not change them. */
  List<ObjectNode> all(Resource resource, Predicate<ObjectNode> wanted) {
    return of(resource).values().stream().filter(wanted).map(ObjectNode::deepCopy).toList();
  }

  /** The stored objects themselves, which the caller must not change. */
  Stream<ObjectNode> view(Resource resource) {
    return of(resource).values().stream();
  }

  /** Stores a new object and gives it UID, version and time of creation. */
  ObjectNode create(Resource resource, ObjectNode object) {
    ObjectNode stored = object.deepCopy();
    stored.put("apiVersion", resource.apiVersion());
    stored.put("kind", resource.kind());
    ObjectNode meta = Fields.meta(stored);
    meta.put("uid", UUID.randomUUID().toString());
    meta.put("creationTimestamp", timestamp());
    return put(resource, stored);
  }

  /** Stores the object under a new version. */
  ObjectNode put(Resource resource, ObjectNode object) {
    ObjectNode stored = object.deepCopy();
    Fields.meta(stored).put("resourceVersion", Long.toString(++version));
    if (resource.group().equals("apps")) {
      Fields.meta(stored).put("generation", generation(resource, stored));
    }
    boolean added = of(resource).put(Fields.key(stored, resource), stored) == null;
    remember(new Change(version, added ? "ADDED" : "MODIFIED", resource, stored));
    return stored.deepCopy();
  }

  /** Stores a copy of an object that was read, unless it is still the same. */
  void update(Resource resource, ObjectNode object) {
    if (!object.equals(of(resource).get(Fields.key(object, resource)))) {
      put(resource, object);
    }
  }

  private void remember(Change change) {
    changes.add(change);
    if (changes.size() > REMEMBERED) {
      remembered = changes.remove().version();
    }
  }

  /** The present objects, as a watch without a version begins. */
  List<Change> asAdded(Resource resource) {
    return view(resource).map(object -> new Change(version, "ADDED", resource, object)).toList();
  }

  /**
   * The changes after a version.
   *
   * @throws ApiStatus 410 if some of them are forgotten
   */
  List<Change> since(Resource resource, long from) {
    if (from < remembered) {
      throw ApiStatus.of(410, "Expired", "too old resource version: " + from);
    }
    return changes.stream()
        .filter(change -> change.version() > from && change.resource().equals(resource))
        .toList();
  }

  /** It begins at 1, and grows with each change of the spec. */
  private int generation(Resource resource, ObjectNode next) {
    ObjectNode before = of(resource).get(Fields.key(next, resource));
    if (before == null) {
      return 1;
    }
    int generation = before.at("/metadata/generation").asInt();
    return before.path("spec").equals(next.path("spec")) ? generation : generation + 1;
  }

  /** Replaces all objects, and stores the given ones unchanged. */
  void restore(List<ObjectNode> saved) {
    objects.clear();
    for (ObjectNode object : saved) {
      String kind = object.path("kind").asText();
      Resource resource =
          Resource.ALL.stream().filter(each -> each.kind().equals(kind)).findFirst().orElseThrow();
      of(resource).put(Fields.key(object, resource), object.deepCopy());
      version = Math.max(version, object.at("/metadata/resourceVersion").asLong());
    }
    remembered = ++version;
  }

  void remove(Resource resource, String key) {
    version++;
    find(resource, key)
        .ifPresent(last -> {
          Fields.meta(last).put("resourceVersion", Long.toString(version));
          remember(new Change(version, "DELETED", resource, last));
        });
    of(resource).remove(key);
  }

  private SortedMap<String, ObjectNode> of(Resource resource) {
    return objects.computeIfAbsent(resource.plural(), plural -> new TreeMap<>());
  }
}
