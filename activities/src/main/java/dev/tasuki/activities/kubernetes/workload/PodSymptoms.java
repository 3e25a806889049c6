package dev.tasuki.activities.kubernetes.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload.Symptom;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Reports the pod and the container that the diagnosis ranks as the worst. */
final class PodSymptoms {
  private PodSymptoms() {}

  /** Returns the pod as the diagnosis sees it. */
  static Pod view(HasMetadata pod) {
    return new Pod(new ApiObject(Json.convert(pod, JsonNode.class)));
  }

  static Instant lastRestart(List<Pod> pods) {
    return ApiFields.latest(
        pods.stream()
            .filter(Pod::live)
            .flatMap(pod -> pod.containers().stream())
            .map(one -> ApiFields.time(one.status().at("/lastState/terminated/finishedAt"))));
  }

  /** Returns a pod that fails, or else the one that was restarted or evicted last. */
  static Symptom worst(List<Pod> pods) {
    List<Pod> present = pods.stream().filter(pod -> pod.resource().deleted().isEmpty()).toList();
    Comparator<Pod> byLastFailure =
        Comparator.comparing(Pod::lastFailure)
            .thenComparing(Pod::evicted)
            .thenComparing(pod -> pod.live() && !pod.ready());
    return present.stream()
        .filter(pod -> pod.live() && !pod.ready() && !pod.starting())
        .max(Pod.bySeverity())
        .or(() -> present.stream().max(byLastFailure))
        .map(PodSymptoms::of)
        .orElse(new Symptom("", "", "", false, "", "", "", 0, 0, 0, 0));
  }

  private static Symptom of(Pod pod) {
    Container container = pod.worst();
    // A pod that no kubelet has seen has no container to blame.
    JsonNode spec = container.status().isObject() ? container.spec() : MissingNode.getInstance();
    JsonNode end = container.end().orElse(MissingNode.getInstance());
    return new Symptom(
        pod.name(),
        FlatFields.text(pod.node(), FlatFields.NAME),
        FlatFields.text(spec.path("name").asText(), 63),
        spec.isObject() && container.init(),
        FlatFields.text(status(pod, container), 128),
        FlatFields.text(Masks.over(message(pod, container, end)), FlatFields.TEXT),
        FlatFields.text(end.path("reason").asText(), 128),
        end.path("exitCode").asLong(),
        container.restarts(),
        Math.round(ApiFields.quantity(spec.at("/resources/requests/memory").asText())),
        Math.round(ApiFields.quantity(spec.at("/resources/limits/memory").asText())));
  }

  private static String status(Pod pod, Container container) {
    // Between two restarts a kubelet reports the container as terminated for a long time.
    boolean crashLoops =
        pod.live() && container.restarts() > 0 && !container.ready() && !container.running();
    return firstOf(
        pod.evicted() ? "" : container.waiting(),
        crashLoops ? "CrashLoopBackOff" : "",
        pod.resource().text("/status/reason"),
        pod.resource().text("/status/phase"));
  }

  private static String message(Pod pod, Container container, JsonNode end) {
    return firstOf(
        pod.evicted() ? "" : container.waitingMessage(),
        pod.resource().text("/status/message"),
        end.path("message").asText(),
        pod.resource()
            .condition("PodScheduled", "False")
            .map(condition -> condition.path("message").asText())
            .orElse(""));
  }

  private static String firstOf(String... texts) {
    return Stream.of(texts).filter(text -> !text.isEmpty()).findFirst().orElse("");
  }
}
