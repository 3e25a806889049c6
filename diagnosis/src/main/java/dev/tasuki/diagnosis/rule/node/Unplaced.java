package dev.tasuki.diagnosis.rule.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.change.Release;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Proposal;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Resource;
import dev.tasuki.diagnosis.snapshot.Selectors;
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

  Resource pod() {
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
  List<Resource> selected() {
    return failure
        .cluster()
        .all("Node")
        .filter(
            node ->
                Selectors.has(pod().at("/spec/nodeSelector"), node.labels())
                    && Selectors.admits(affinity(), node))
        .toList();
  }

  /** Those of them that can have its volumes too. */
  List<Resource> eligible() {
    List<Resource> volumes =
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
                        volume -> Selectors.admits(volume.at("/spec/nodeAffinity/required"), node)))
        .toList();
  }

  List<String> claimNames() {
    return pod().at("/spec/volumes").findValuesAsText("claimName");
  }

  List<Resource> claims() {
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
            || failure.release(fields).filter(Release::previousServes).isPresent()
        ? failure.orRelease(suspect, fields)
        : suspect.because(scaled).fix(Proposal.scale(workload, placed, false));
  }
}
