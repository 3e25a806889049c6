package dev.tasuki.activities.kubernetes.view;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The lists that a strategic merge patch merges by a key, as {@code patchMergeKey} in Kubernetes'
 * API says. Custom resources have none.
 */
public final class KeyedLists {
  private static final String NAME = "name";

  private record Keyed(String list, String key, List<Keyed> inner) {
    Keyed(String list, String key) {
      this(list, key, List.of());
    }
  }

  /** The lists of one kind, in the map that a JSON Pointer names. */
  private record Holder(String pointer, List<Keyed> lists) {}

  private static final List<Keyed> OF_CONTAINER =
      List.of(
          new Keyed("env", NAME),
          new Keyed("ports", "containerPort"),
          new Keyed("volumeMounts", "mountPath"),
          new Keyed("volumeDevices", "devicePath"));
  private static final List<Keyed> OF_POD =
      List.of(
          new Keyed("initContainers", NAME, OF_CONTAINER),
          new Keyed("containers", NAME, OF_CONTAINER),
          new Keyed("volumes", NAME),
          new Keyed("imagePullSecrets", NAME),
          new Keyed("hostAliases", "ip"),
          new Keyed("topologySpreadConstraints", "topologyKey"),
          new Keyed("schedulingGates", NAME),
          new Keyed("resourceClaims", NAME));
  private static final Keyed CONDITIONS = new Keyed("matchConditions", NAME);
  private static final Holder TEMPLATE = new Holder("/spec/template/spec", OF_POD);
  private static final Holder WEBHOOKS =
      new Holder("", List.of(new Keyed("webhooks", NAME, List.of(CONDITIONS))));
  private static final String ADMISSION = "admissionregistration.k8s.io/v1 ";

  private static final Map<String, Holder> BY_KIND =
      Map.ofEntries(
          Map.entry("v1 Pod", new Holder("/spec", OF_POD)),
          Map.entry("v1 ReplicationController", TEMPLATE),
          Map.entry("v1 Service", new Holder("/spec", List.of(new Keyed("ports", "port")))),
          Map.entry("v1 ServiceAccount", new Holder("", List.of(new Keyed("secrets", NAME)))),
          Map.entry("apps/v1 Deployment", TEMPLATE),
          Map.entry("apps/v1 StatefulSet", TEMPLATE),
          Map.entry("apps/v1 DaemonSet", TEMPLATE),
          Map.entry("apps/v1 ReplicaSet", TEMPLATE),
          Map.entry("batch/v1 Job", TEMPLATE),
          Map.entry("batch/v1 CronJob", new Holder("/spec/jobTemplate/spec/template/spec", OF_POD)),
          Map.entry(ADMISSION + "MutatingWebhookConfiguration", WEBHOOKS),
          Map.entry(ADMISSION + "ValidatingWebhookConfiguration", WEBHOOKS),
          Map.entry(
              ADMISSION + "ValidatingAdmissionPolicy",
              new Holder("/spec", List.of(CONDITIONS, new Keyed("variables", NAME)))));

  /**
   * An entry of a list.
   *
   * @param key the field by which the list is merged
   * @param value of that field
   */
  public record Item(String list, String key, JsonNode value) {}

  /**
   * The key of an entry.
   *
   * @param pointer where it stands in the object
   */
  public record Key(String pointer, JsonNode value) {}

  /**
   * An entry whose key its list did not have before.
   *
   * @param holder the JSON Pointer of the map that has the outermost list
   * @param path the entries around it, the outermost first, and then itself
   * @param former the key that it had before; absent if the entry is new
   */
  public record NewEntry(String holder, List<Item> path, Key key, Optional<Key> former) {
    public NewEntry {
      path = List.copyOf(path);
    }

    /** Such as {@code containers[api].env[MODE]}. */
    public String shown() {
      return path.stream()
          .map(item -> item.list() + "[" + ObjectDifferences.plain(item.value().asText(), 63) + "]")
          .collect(Collectors.joining("."));
    }
  }

  private final JsonNode before;
  private final JsonNode after;
  private final String holder;
  private final List<NewEntry> found = new ArrayList<>();

  private KeyedLists(JsonNode before, JsonNode after, String holder) {
    this.before = before;
    this.after = after;
    this.holder = holder;
  }

  /** Whether objects of its kind have such lists. */
  public static boolean areIn(JsonNode object) {
    return BY_KIND.containsKey(kind(object));
  }

  /** The entries that a change adds, or gives another key. */
  public static List<NewEntry> newEntries(JsonNode before, JsonNode after) {
    Holder holder = BY_KIND.get(kind(before));
    if (holder == null) {
      return List.of();
    }
    KeyedLists search = new KeyedLists(before, after, holder.pointer());
    for (Keyed keyed : holder.lists()) {
      search.compare(keyed, holder.pointer(), holder.pointer(), List.of());
    }
    return List.copyOf(search.found);
  }

  private static String kind(JsonNode object) {
    return object.path("apiVersion").asText() + " " + object.path("kind").asText();
  }

  /** The two pointers differ where the entry around the list has moved. */
  private void compare(Keyed keyed, String aboveBefore, String aboveAfter, List<Item> around) {
    String oldList = aboveBefore + "/" + keyed.list();
    String newList = aboveAfter + "/" + keyed.list();
    JsonNode old = before.at(oldList);
    JsonNode now = after.at(newList);
    List<Integer> gone =
        IntStream.range(0, old.size())
            .filter(i -> indexOf(now, keyed.key(), old.path(i).path(keyed.key())) < 0)
            .boxed()
            .collect(Collectors.toCollection(ArrayList::new));
    for (int i = 0; i < now.size(); i++) {
      JsonNode entry = now.path(i);
      JsonNode value = entry.path(keyed.key());
      List<Item> path = new ArrayList<>(around);
      path.add(new Item(keyed.list(), keyed.key(), value));
      int was = indexOf(old, keyed.key(), value);
      if (was >= 0) {
        for (Keyed inner : keyed.inner()) {
          compare(inner, oldList + "/" + was, newList + "/" + i, path);
        }
      } else if (value.isValueNode()) {
        Optional<Integer> former =
            gone.stream().filter(index -> isSame(old.path(index), entry)).findFirst();
        former.ifPresent(gone::remove);
        found.add(
            new NewEntry(
                holder,
                path,
                key(after, newList, i, keyed),
                former.map(index -> key(before, oldList, index, keyed))));
      }
    }
  }

  /** Two entries with the same name, or both without one, or on the same port of the nodes. */
  private static boolean isSame(JsonNode old, JsonNode now) {
    return old.path(NAME).equals(now.path(NAME))
        || (old.has("nodePort") && old.path("nodePort").equals(now.path("nodePort")));
  }

  private static Key key(JsonNode object, String list, int index, Keyed keyed) {
    String pointer = list + "/" + index + "/" + keyed.key();
    return new Key(pointer, object.at(pointer));
  }

  private static int indexOf(JsonNode list, String key, JsonNode value) {
    return IntStream.range(0, list.size())
        .filter(i -> list.path(i).path(key).equals(value))
        .findFirst()
        .orElse(-1);
  }
}
