package dev.tasuki.activities.kubernetes.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who owns the fields of an object that Helm deploys by server-side apply, and who should.
 *
 * <p>Helm 4 refuses to change a field that another manager owns, and removes only those that it
 * owns itself. Helm 3 does not look at ownership, so its objects are left alone.
 */
final class HelmFields {
  private static final Set<String> MANAGERS = Set.of("helm", "helm-controller");

  /**
   * Helm names its field manager after its executable, so a manager with another name is recognized
   * by owning this field.
   */
  private static final ManagedField RELEASE =
      ManagedField.of("f:metadata", "f:annotations", "f:meta.helm.sh/release-name");

  /** If Helm got one of these without having it in the chart, its next upgrade would reset it. */
  private static final List<ManagedField> NEVER_NEW_TO_HELM =
      Stream.of("replicas", "paused", "minReadySeconds", "progressDeadlineSeconds", "strategy")
          .map(name -> ManagedField.of("f:spec", "f:" + name))
          .toList();

  private final JsonNode object;
  private final JsonNode helm;
  private final Set<ManagedField> ofHelm;

  private HelmFields(JsonNode object, JsonNode helm) {
    this.object = object;
    this.helm = helm;
    this.ofHelm = ManagedField.ownedBy(helm);
  }

  /** Empty unless Helm applies the object. */
  static Optional<HelmFields> of(GenericKubernetesResource found) {
    JsonNode object = Json.mapper().valueToTree(found);
    return entries(object).stream()
        .filter(HelmFields::isHelm)
        .max(Comparator.comparing(entry -> entry.path("time").asText()))
        .map(helm -> new HelmFields(object, helm));
  }

  static boolean isHelm(JsonNode entry) {
    return isApply(entry)
        && !entry.has("subresource")
        && !isTasuki(entry)
        && (MANAGERS.contains(entry.path("manager").asText())
            || ManagedField.ownedBy(entry).contains(RELEASE));
  }

  String manager() {
    return helm.path("manager").asText();
  }

  /** When Helm last changed the object. */
  String time() {
    return helm.path("time").asText();
  }

  /** The digests of the fields that Tasuki has applied and that are Helm's, now or before. */
  Set<String> appliedByTasuki(Set<String> before) {
    return digests(
        entries(object).stream()
            .filter(entry -> isTasuki(entry) && isApply(entry))
            .flatMap(entry -> ManagedField.ownedBy(entry).stream())
            .filter(field -> ofHelm.contains(field) || before.contains(field.digest())));
  }

  /** The digests of the fields that Helm owns. */
  Set<String> digests() {
    return digests(ofHelm.stream());
  }

  /**
   * The object's managedFields once Tasuki has given up its fields; empty if it has none to give.
   *
   * @param before the digests of the fields that Helm owned before the change
   * @param rollback whether the change has put back what an earlier release had
   */
  Optional<List<JsonNode>> handedBack(Set<String> before, boolean rollback) {
    // What took the place of a field of the chart must go when the chart brings that field back.
    boolean standsForChart = rollback || anyIsGone(before);
    Set<ManagedField> toHelm = new LinkedHashSet<>(ofHelm);
    List<JsonNode> entries = new ArrayList<>();
    boolean changed = false;
    for (JsonNode entry : entries(object)) {
      if (!isTasuki(entry)) {
        if (!entry.equals(helm)) {
          entries.add(entry);
        }
        continue;
      }
      Set<ManagedField> owned = ManagedField.ownedBy(entry);
      Set<ManagedField> kept = new LinkedHashSet<>();
      for (ManagedField field : owned) {
        boolean wasHelms = ofHelm.contains(field) || before.contains(field.digest());
        // A later apply by Tasuki can only remove what it has added if it still owns that.
        if (field.isMarker() || isSection(field) || (isApply(entry) && !wasHelms)) {
          kept.add(field);
          continue;
        }
        if (wasHelms || (standsForChart && NEVER_NEW_TO_HELM.stream().noneMatch(field::isWithin))) {
          toHelm.add(field);
        }
        Optional.of(ManagedField.of(field.steps().getFirst()))
            .filter(this::isSection)
            .ifPresent(kept::add);
      }
      changed |= !kept.equals(owned);
      if (!kept.isEmpty()) {
        entries.add(owning(entry, kept));
      }
    }
    entries.add(owning(helm, toHelm));
    return changed ? Optional.of(entries) : Optional.empty();
  }

  private boolean anyIsGone(Set<String> before) {
    Stream<ManagedField> owned =
        entries(object).stream().flatMap(entry -> ManagedField.ownedBy(entry).stream());
    return !digests(owned).containsAll(before);
  }

  /**
   * Whether it is a whole section, such as {@code spec} or {@code data}. Owning that conflicts with
   * nobody, and keeps the time of Tasuki's change on record for a diagnosis.
   */
  private boolean isSection(ManagedField field) {
    String name = field.steps().getFirst().substring("f:".length());
    return field.steps().size() == 1 && !name.equals("metadata") && object.path(name).isObject();
  }

  private static Set<String> digests(Stream<ManagedField> fields) {
    return fields.map(ManagedField::digest).collect(Collectors.toCollection(TreeSet::new));
  }

  private static JsonNode owning(JsonNode entry, Set<ManagedField> fields) {
    ObjectNode copy = entry.deepCopy();
    return copy.set("fieldsV1", ManagedField.tree(fields));
  }

  private static List<JsonNode> entries(JsonNode object) {
    return object.at("/metadata/managedFields").valueStream().toList();
  }

  private static boolean isApply(JsonNode entry) {
    return entry.path("operation").asText().equals("Apply");
  }

  private static boolean isTasuki(JsonNode entry) {
    return entry.path("manager").asText().equals(OneObject.FIELD_MANAGER)
        && !entry.path("subresource").asText().equals("status");
  }
}
