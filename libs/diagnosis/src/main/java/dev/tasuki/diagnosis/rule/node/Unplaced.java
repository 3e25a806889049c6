package dev.tasuki.diagnosis.rule.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.object.LabelSelectors;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.ApiSelectors;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A pod that has no node.
 *
 * @param message the scheduler's; empty if it has given none
 */
public record Unplaced(Failure failure, String message) {
  private static final Pattern REMARKS =
      Pattern.compile("\\.? (no new claims to deallocate|preemption:|not found$).*");

  static Optional<Unplaced> of(Failure failure) {
    String message =
        failure
            .pod()
            .resource()
            .condition("PodScheduled", "False")
            .map(one -> one.path("message").asText())
            .or(
                () ->
                    failure
                        .events("FailedScheduling")
                        .filter(said -> !NodesOnDemand.isKarpenters(said))
                        .findFirst())
            .orElse("");
    return Optional.of(
            new Unplaced(
                failure,
                message
                    .replaceFirst("\" not found$", "\" not found.")
                    .transform(text -> REMARKS.matcher(text).replaceFirst(""))))
        .filter(_ -> failure.pod().node().isEmpty());
  }

  ApiObject pod() {
    return failure.pod().resource();
  }

  boolean says(String words) {
    return Pattern.compile(words).matcher(message).find();
  }

  Text scheduler() {
    return message.isEmpty() ? Text.EMPTY : Text.of("diagnosis.scheduler", Phrases.quoted(message));
  }

  JsonNode affinity() {
    return pod().at("/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution");
  }

  /** The nodes that its nodeSelector and node affinity allow. */
  List<ApiObject> selected() {
    return failure
        .cluster()
        .all("Node")
        .filter(
            node ->
                ApiSelectors.has(pod().at("/spec/nodeSelector"), node.labels())
                    && ApiSelectors.admits(affinity(), node))
        .toList();
  }

  /** Those of them that can have its volumes too. */
  List<ApiObject> eligible() {
    List<ApiObject> volumes =
        claims().stream()
            .flatMap(
                claim ->
                    failure
                        .cluster()
                        .find("PersistentVolume", "", claim.text("/spec/volumeName"))
                        .stream())
            .toList();
    return selected().stream()
        .filter(
            node ->
                volumes.stream()
                    .allMatch(
                        volume ->
                            ApiSelectors.admits(volume.at("/spec/nodeAffinity/required"), node)))
        .toList();
  }

  /**
   * Those of them that are meant for pods like this one, or all if none is. A node of Fargate runs
   * only the pod that it was made for.
   */
  List<ApiObject> candidates() {
    List<ApiObject> eligible = eligible();
    List<ApiObject> meant =
        eligible.stream()
            .filter(
                node ->
                    !NodeUse.isFargate(node)
                        && !(NodeUse.isCordoned(node) && NodeUse.isCordonedOnPurpose(node)))
            .toList();
    return meant.isEmpty() ? eligible : meant;
  }

  /** The taints that keep it from a node, as KEY:EFFECT, without that of a cordon. */
  List<String> taints(ApiObject node) {
    return node.list("/spec/taints").stream()
        .filter(
            taint ->
                !taint.path("effect").asText().equals("PreferNoSchedule")
                    && !NodeUse.isCordonTaint(taint))
        .filter(
            taint ->
                pod().list("/spec/tolerations").stream()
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

  /**
   * False if the node is known to be too small or too full, or has a pod that excludes this one.
   * Pods of other namespaces are not known.
   */
  boolean mayFit(ApiObject node) {
    List<Pod> there =
        failure
            .cluster()
            .all("Pod")
            .map(Pod::new)
            .filter(one -> one.live() && one.node().equals(node.name()))
            .toList();
    if (there.stream().anyMatch(this::excludes)) {
      return false;
    }
    JsonNode has = node.at("/status/allocatable");
    return !has.isObject()
        || requestedResources().stream()
            .allMatch(
                resource ->
                    failure.pod().requested(resource)
                            + there.stream().mapToDouble(one -> one.requested(resource)).sum()
                        <= ApiFields.quantity(has.path(resource).asText()));
  }

  private boolean excludes(Pod other) {
    List<String> ports = pod().at("/spec").findValuesAsText("hostPort");
    return other.resource().at("/spec").findValuesAsText("hostPort").stream()
            .anyMatch(ports::contains)
        || (other.resource().namespace().equals(pod().namespace())
            && pod()
                .list(
                    "/spec/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution")
                .stream()
                .anyMatch(
                    term ->
                        LabelSelectors.fits(
                            term.path("labelSelector"), other.resource().labels())));
  }

  private List<String> requestedResources() {
    return pod().at("/spec").findValues("requests").stream()
        .flatMap(amounts -> ApiFields.map(amounts).keySet().stream())
        .distinct()
        .toList();
  }

  /** Names a node that a run of Tasuki keeps from the pod; empty if there is none. */
  Text heldByARun() {
    for (ApiObject node : eligible()) {
      if (!NodeUse.cordoningRun(node).isEmpty()) {
        return Text.of("diagnosis.cordoned-by-run", node, NodeUse.cordoningRun(node));
      }
    }
    return Text.EMPTY;
  }

  /**
   * Whether nodes are made for the pods that wait, so that the present ones are not all possible
   * ones.
   */
  boolean mayGetANewNode() {
    return failure.cluster().all("Node").anyMatch(NodeUse::isOnDemand)
        && NodesOnDemand.lastWord(this).isEmpty();
  }

  /** Judges the release, unless a node may yet be made that fits it. */
  Suspect orRelease(Suspect suspect, TemplateFields fields) {
    return mayGetANewNode()
        ? suspect.advise(Text.of("diagnosis.provisioner-silent"))
        : failure.orRelease(suspect, fields);
  }

  List<String> claimNames() {
    return pod().at("/spec/volumes").findValuesAsText("claimName");
  }

  List<ApiObject> claims() {
    return claimNames().stream()
        .flatMap(
            name ->
                failure.cluster().find("PersistentVolumeClaim", pod().namespace(), name).stream())
        .toList();
  }

  /**
   * Scales back to the pods that have a node, if more were asked for lately; else judges the
   * release.
   */
  Suspect fewerOrRelease(Suspect suspect, TemplateFields fields) {
    Workload workload = failure.workload();
    long placed = workload.live().stream().filter(pod -> !pod.node().isEmpty()).count();
    Text scaled = Phrases.scaled(failure.situation(), workload);
    boolean autoscaled =
        failure
            .cluster()
            .all("HorizontalPodAutoscaler", workload.namespace())
            .anyMatch(
                scaler ->
                    scaler.text("/spec/scaleTargetRef/name").equals(workload.resource().name()));
    if (scaled.isEmpty()
        || placed == 0
        || placed >= workload.desired()
        || autoscaled
        || mayGetANewNode()
        || failure.release(fields).filter(WorkloadRelease::previousServes).isPresent()) {
      return orRelease(suspect, fields);
    }
    return suspect.because(scaled).fix(ProposedFix.scale(workload, placed, false));
  }
}
