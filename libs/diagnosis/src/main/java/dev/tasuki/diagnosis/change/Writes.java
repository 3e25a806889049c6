package dev.tasuki.diagnosis.change;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads from an object's managedFields and last-applied copy who wrote what, and when. */
public final class Writes {
  private static final Set<String> CONTROLLERS =
      Set.of("kube-controller-manager", "kubelet", "kube-scheduler");

  public static final String TASUKI = "tasuki";

  private Writes() {}

  /** The edits since it was created, the latest first. */
  public static List<Change> edits(ApiObject object) {
    return object.list("/metadata/managedFields").stream()
        .filter(entry ->
            !entry.path("subresource").asText().equals("status")
                && !CONTROLLERS.contains(entry.path("manager").asText()))
        .filter(entry -> ApiFields.time(entry.path("time")).isAfter(object.created()))
        .map(entry ->
            change(
                object,
                ApiFields.time(entry.path("time")),
                writer(entry),
                String.join(", ", fields("", entry.path("fieldsV1"), 0))))
        .filter(change -> !change.field().isEmpty())
        .sorted(Comparator.comparing(Change::at).reversed())
        .toList();
  }

  /** Whoever wrote one of Tasuki's marks is Tasuki, whatever its client calls itself. */
  public static String writer(JsonNode entry) {
    return entry
            .at("/fieldsV1/f:metadata/f:annotations")
            .propertyStream()
            .anyMatch(field -> field.getKey().matches("f:tasuki\\.dev/[-a-z]+-by"))
        ? TASUKI
        : entry.path("manager").asText();
  }

  /** The latest edit of a field whose path contains this. */
  public static Optional<Change> edit(ApiObject object, String field) {
    return edits(object).stream().filter(change -> change.field().contains(field)).findFirst();
  }

  /** The latest edit by a writer that owns only such fields, and so cannot have changed another. */
  public static Optional<Change> editOfOnly(ApiObject object, String field) {
    return edit(object, field)
        .filter(change ->
            Stream.of(change.field().split(", ", -1)).allMatch(one -> one.contains(field)));
  }

  /** The latest edit of the data of a ConfigMap or Secret. */
  public static Optional<Change> dataEdit(Cluster cluster, ApiObject object) {
    return removal(cluster, object).or(() -> edit(object, "data"));
  }

  /**
   * Removing a key leaves no time in managedFields. It shows in that the object has a higher
   * resourceVersion than others that were written later; the edit came after the last of those.
   */
  private static Optional<Change> removal(Cluster cluster, ApiObject object) {
    Instant known = object.written().plusSeconds(2);
    long version = object.number("/metadata/resourceVersion");
    return Stream.of("Pod", "ReplicaSet", "EndpointSlice")
        .flatMap(kind -> cluster.all(kind, object.namespace()))
        .filter(other -> other.written().isAfter(known))
        .filter(other -> other.number("/metadata/resourceVersion") < version)
        .map(ApiObject::written)
        .max(Comparator.naturalOrder())
        .filter(_ -> !object.list("/metadata/managedFields").isEmpty())
        .map(at -> change(object, at, "", ""));
  }

  /**
   * The latest change of a replica count. {@code kubectl scale} leaves no time in managedFields,
   * only an event.
   */
  public static Optional<Change> scaling(Cluster cluster, ApiObject workload) {
    Optional<Change> edit = edit(workload, "spec.replicas");
    Optional<String> scaler =
        workload.list("/metadata/managedFields").stream()
            .filter(entry -> entry.path("subresource").asText().equals("scale"))
            .map(entry -> entry.path("manager").asText())
            .findFirst();
    if (edit.isPresent() || scaler.isEmpty()) {
      return edit;
    }
    return cluster
        .events(workload)
        .filter(event -> event.is("ScalingReplicaSet"))
        .findFirst()
        .map(event -> change(workload, event.at(), scaler.get(), "spec.replicas"));
  }

  public static Change creation(ApiObject object) {
    return change(object, object.created(), object.text("/metadata/managedFields/0/manager"), "");
  }

  /** What {@code kubectl apply} last set there, if that is not the present value. */
  public static Optional<JsonNode> earlier(ApiObject object, String pointer) {
    return Optional.of(object.at("/" + ApiObject.LAST_APPLIED + pointer))
        .filter(value -> !value.isMissingNode() && !value.equals(object.at(pointer)));
  }

  /** The values that {@code kubectl apply} set and that are different now. */
  public static List<Difference> drift(ApiObject object) {
    return Difference.between(object.at("/" + ApiObject.LAST_APPLIED), object.json()).stream()
        .filter(one -> !one.before().isEmpty() && !one.path().startsWith("metadata.annotations"))
        .toList();
  }

  private static List<String> fields(String path, JsonNode owned, int depth) {
    List<String> fields = new ArrayList<>();
    for (Map.Entry<String, JsonNode> field : owned.properties()) {
      if (field.getKey().startsWith("f:") && !field.getKey().equals("f:annotations")) {
        String inner = path + field.getKey().substring(2);
        List<String> deeper =
            depth < (inner.startsWith("metadata") ? 2 : 1)
                ? fields(inner + ".", field.getValue(), depth + 1)
                : List.of();
        fields.addAll(deeper.isEmpty() && !inner.equals("metadata") ? List.of(inner) : deeper);
      }
    }
    return fields;
  }

  private static Change change(ApiObject object, Instant at, String by, String field) {
    return new Difference(field, "", "").asChange(object, at, by);
  }
}
