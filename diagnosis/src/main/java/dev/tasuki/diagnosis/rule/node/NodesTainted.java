package dev.tasuki.diagnosis.rule.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The nodes that the pod may use have a taint that it does not tolerate. */
public final class NodesTainted implements SchedulingRule {
  @Override
  public Optional<Suspect> check(Unplaced pod) {
    Failure failure = pod.failure();
    List<ApiObject> eligible = pod.eligible();
    List<ApiObject> tainted =
        eligible.stream().filter(node -> !taints(pod, node).isEmpty()).toList();
    // Most clusters have some tainted nodes by design. They are the cause only if no other is left.
    if (tainted.isEmpty() || tainted.size() < eligible.size()) {
      return Optional.empty();
    }
    ApiObject node =
        tainted.stream()
            .max(
                Comparator.comparing(
                        (ApiObject one) ->
                            taints(pod, one).stream()
                                .noneMatch(taint -> taint.startsWith("node-role.kubernetes.io/")))
                    .thenComparing(
                        one ->
                            Writes.edit(one, "spec.taints").map(Change::at).orElse(Instant.EPOCH)))
            .orElseThrow();
    String taint = taints(pod, node).getFirst();
    List<ApiObject> alike =
        tainted.stream().filter(one -> taints(pod, one).contains(taint)).toList();
    Text edited = Phrases.edited(failure.situation(), node, "spec.taints");
    Suspect suspect =
        failure
            .suspect(
                new Suspect(
                    CauseKind.NODE_TAINTED,
                    node,
                    Text.of("diagnosis.tainted", failure.workload(), taint, Phrases.some(alike))))
            .because(edited)
            .because(pod.scheduler())
            .advise(Text.of("diagnosis.tainted-advice"));
    if (!edited.isEmpty() && !taint.contains("kubernetes.io/")) {
      suspect.fix(ProposedFix.removeTaint(alike, taint));
    }
    return NodeDown.of(failure, node)
        .or(
            () ->
                Evicted.pressure(failure.situation(), node)
                    .map(pressure -> failure.suspect(pressure).because(pod.scheduler())))
        .or(
            () ->
                Optional.of(
                    failure.orRelease(
                        suspect,
                        edited.isEmpty()
                            ? "tolerations|nodeSelector|nodeAffinity"
                            : "tolerations")));
  }

  /** Those that keep the pod away, as KEY:EFFECT. */
  private static List<String> taints(Unplaced pod, ApiObject node) {
    return node.list("/spec/taints").stream()
        .filter(taint -> !taint.path("effect").asText().equals("PreferNoSchedule"))
        .filter(
            taint ->
                pod.pod().list("/spec/tolerations").stream()
                    .noneMatch(toleration -> tolerates(toleration, taint)))
        .map(taint -> taint.path("key").asText() + ":" + taint.path("effect").asText())
        .toList();
  }

  private static boolean tolerates(JsonNode toleration, JsonNode taint) {
    return Stream.of("key", "effect")
            .allMatch(
                field ->
                    toleration.path(field).asText().isEmpty()
                        || toleration.path(field).equals(taint.path(field)))
        && (toleration.path("operator").asText().equals("Exists")
            || toleration.path("value").asText().equals(taint.path("value").asText()));
  }
}
