package dev.tasuki.diagnosis.change;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;

/**
 * One template that a workload had.
 *
 * @param template without the marks of restarts, so that a restart is no release
 */
public record Revision(ApiObject resource, long number, JsonNode template, List<Pod> pods) {
  public Revision {
    pods = List.copyOf(pods);
  }

  /** Of a ReplicaSet or a ControllerRevision, with those of these pods that are its own. */
  public static Revision of(ApiObject resource, List<Pod> pods) {
    return new Revision(
        resource,
        number(resource),
        released(podTemplate(resource)),
        pods.stream()
            .filter(pod -> isOf(pod.resource().owner(), pod.resource().labels(), resource))
            .toList());
  }

  public String name() {
    return resource.name();
  }

  /** As Kubernetes keeps it. */
  public JsonNode podTemplate() {
    return podTemplate(resource);
  }

  private static JsonNode podTemplate(ApiObject revision) {
    return revision.at(revision.is("ReplicaSet") ? "/spec/template" : "/data/spec/template");
  }

  /** Whether a pod with this owner and these labels has its template. */
  public boolean owns(String owner, Map<String, String> labels) {
    return isOf(owner, labels, resource);
  }

  private static long number(ApiObject revision) {
    if (!revision.is("ReplicaSet")) {
      return revision.number("/revision");
    }
    String annotation =
        revision.owner().startsWith("Rollout/")
            ? "rollout.argoproj.io/revision"
            : "deployment.kubernetes.io/revision";
    return (long) ApiFields.quantity(revision.annotation(annotation));
  }

  private static boolean isOf(String owner, Map<String, String> labels, ApiObject revision) {
    String hash =
        labels.getOrDefault(
            revision.is("ReplicaSet") ? "pod-template-hash" : "controller-revision-hash", "");
    return owner.equals(revision.id()) || (!hash.isEmpty() && revision.name().endsWith(hash));
  }

  private static JsonNode released(JsonNode template) {
    ObjectNode released = Json.mapper().createObjectNode();
    if (template.path("spec") instanceof ObjectNode spec) {
      released.setAll(spec);
    }
    for (String field : List.of("labels", "annotations")) {
      ObjectNode kept = released.putObject(field);
      ApiFields.map(template.path("metadata").path(field)).forEach(kept::put);
      kept.remove(
          List.of(
              "pod-template-hash",
              "rollouts-pod-template-hash",
              "kubectl.kubernetes.io/restartedAt",
              Rollout.RESTARTED_BY));
    }
    return released;
  }

  /**
   * It has been rolled out more than once. Only its number is ever written to a ControllerRevision.
   */
  boolean isReused() {
    return resource.is("ReplicaSet")
        ? ApiFields.map(resource.at("/metadata/annotations")).keySet().stream()
            .anyMatch(key -> key.endsWith("/revision-history"))
        : resource.written().isAfter(resource.created());
  }

  boolean serves() {
    return pods.stream().anyMatch(pod -> pod.live() && pod.ready() && pod.worst().restarts() < 2);
  }

  boolean fails() {
    return pods.stream().anyMatch(pod -> pod.live() && !pod.ready());
  }
}
