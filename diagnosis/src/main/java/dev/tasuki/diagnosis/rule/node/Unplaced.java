package dev.tasuki.diagnosis.rule.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.ApiSelectors;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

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
            .or(() -> failure.events("FailedScheduling").findFirst())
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
  Suspect fewerOrRelease(Suspect suspect, String fields) {
    Workload workload = failure.workload();
    long placed = workload.live().stream().filter(pod -> !pod.node().isEmpty()).count();
    Text scaled = Phrases.scaled(failure.situation(), workload);
    return scaled.isEmpty()
            || placed == 0
            || placed >= workload.desired()
            || failure.release(fields).filter(WorkloadRelease::previousServes).isPresent()
        ? failure.orRelease(suspect, fields)
        : suspect.because(scaled).fix(ProposedFix.scale(workload, placed, false));
  }
}
