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
import java.util.Collections;
import java.util.List;
import java.util.Map;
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
    if (!failure.pod().node().isEmpty()) {
      return Optional.empty();
    }
    Optional<JsonNode> condition = failure.pod().resource().condition("PodScheduled", "False");
    Stream<String> events =
        failure.events("FailedScheduling").filter(said -> !NodesOnDemand.isKarpenters(said));
    String message =
        condition.map(one -> one.path("message").asText()).or(events::findFirst).orElse("");
    String closed = message.replaceFirst("\" not found$", "\" not found.");
    return Optional.of(new Unplaced(failure, REMARKS.matcher(closed).replaceFirst("")));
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
        .filter(node ->
            ApiSelectors.has(pod().at("/spec/nodeSelector"), node.labels())
                && ApiSelectors.admits(affinity(), node))
        .toList();
  }

  /** Those of them that can have its volumes too. */
  List<ApiObject> eligible() {
    List<JsonNode> required =
        failure.cluster().volumes(pod()).map(one -> one.at("/spec/nodeAffinity/required")).toList();
    return selected().stream()
        .filter(node -> required.stream().allMatch(terms -> ApiSelectors.admits(terms, node)))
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
            .filter(node ->
                !NodeUse.isFargate(node)
                    && !(NodeUse.isCordoned(node) && NodeUse.isCordonedOnPurpose(node)))
            .toList();
    return meant.isEmpty() ? eligible : meant;
  }

  /** The taints that keep it from a node, as KEY:EFFECT, without that of a cordon. */
  List<String> taints(ApiObject node) {
    return node.list("/spec/taints").stream()
        .filter(taint ->
            !taint.path("effect").asText().equals("PreferNoSchedule")
                && !NodeUse.isCordonTaint(taint))
        .filter(taint ->
            pod().list("/spec/tolerations").stream()
                .noneMatch(toleration -> tolerates(toleration, taint)))
        .map(taint -> taint.path("key").asText() + ":" + taint.path("effect").asText())
        .toList();
  }

  private static boolean tolerates(JsonNode toleration, JsonNode taint) {
    return Stream.of("key", "effect")
            .allMatch(field ->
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
            .allMatch(resource ->
                failure.pod().requested(resource)
                        + there.stream().mapToDouble(one -> one.requested(resource)).sum()
                    <= ApiFields.quantity(has.path(resource).asText()));
  }

  private boolean excludes(Pod other) {
    List<JsonNode> terms =
        pod().list("/spec/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution");
    Map<String, String> labels = other.resource().labels();
    return holdsItsPort(other)
        || (other.resource().namespace().equals(pod().namespace())
            && terms.stream()
                .anyMatch(one -> LabelSelectors.fits(one.path("labelSelector"), labels)));
  }

  /** Whether the other pod has a node, and there a port that this one asks for. */
  boolean holdsItsPort(Pod other) {
    return !other.node().isEmpty()
        && !Collections.disjoint(hostPorts(failure.pod()), hostPorts(other));
  }

  static List<String> hostPorts(Pod pod) {
    return pod.resource().at("/spec").findValuesAsText("hostPort");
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

  /**
   * Scales back to the pods that have a node, if more were asked for lately; else judges the
   * release.
   */
  Suspect fewerOrRelease(Suspect suspect, TemplateFields fields) {
    Workload workload = failure.workload();
    long placed = workload.live().stream().filter(pod -> !pod.node().isEmpty()).count();
    Text scaled = Phrases.scaled(failure.situation(), workload);
    boolean autoscaled = failure.cluster().autoscalersByName(workload).findAny().isPresent();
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
