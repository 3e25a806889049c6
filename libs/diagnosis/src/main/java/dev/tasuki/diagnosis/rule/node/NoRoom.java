package dev.tasuki.diagnosis.rule.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The nodes are full, or the pod asks for more than any of them has. */
public final class NoRoom implements SchedulingRule {
  private static final Pattern SHORT = Pattern.compile("Insufficient ([-\\w./]*\\w)");

  @Override
  public Optional<Suspect> check(Unplaced pod) {
    if (!pod.says("Insufficient|Too many pods|no nodes available")) {
      return Optional.empty();
    }
    Failure failure = pod.failure();
    List<String> lacking =
        SHORT.matcher(pod.message()).results().map(match -> match.group(1)).distinct().toList();
    Optional<String> tooLarge = lacking.stream().filter(one -> isTooLarge(pod, one)).findFirst();
    String resource = tooLarge.orElse(lacking.isEmpty() ? "cpu" : lacking.getFirst());
    String asked = asked(pod, resource);
    Text first =
        tooLarge.isPresent()
            ? Text.of("diagnosis.too-large", failure.workload(), resource, asked)
            : Text.of("diagnosis.no-room", failure.workload(), resource, asked);
    Text summary = Phrases.sentences(first, others(pod, resource, lacking));
    Suspect suspect =
        tooLarge.isPresent()
            ? failure
                .suspect(CauseKind.REQUEST_TOO_LARGE, summary)
                .advise(Text.of("diagnosis.too-large-advice"))
            : failure
                .suspect(CauseKind.NO_ROOM, summary)
                .advise(Text.of("diagnosis.no-room-advice"));
    suspect.reason(pod.says("Insufficient") ? resource : "pods").because(pod.scheduler());
    TemplateFields fields = TemplateFields.amount(resource);
    boolean couldHelp =
        pod.says("Insufficient")
            && failure.release(fields).filter(release -> asksForMore(release, fields)).isPresent();
    return Optional.of(
        couldHelp || pod.mayGetANewNode() ? pod.orRelease(suspect, fields) : suspect);
  }

  /** The other resources that it lacks, since a fix of the first alone would not place it. */
  private static Text others(Unplaced pod, String first, List<String> lacking) {
    return Phrases.sentences(
        lacking.stream()
            .filter(one -> !one.equals(first))
            .limit(3)
            .map(one ->
                isTooLarge(pod, one)
                    ? Text.of("diagnosis.too-large-also", one, asked(pod, one))
                    : Text.of("diagnosis.no-room-also", one, asked(pod, one)))
            .toArray(Text[]::new));
  }

  private static boolean asksForMore(WorkloadRelease release, TemplateFields fields) {
    return release.touching(fields).stream()
        .anyMatch(one -> ApiFields.quantity(one.after()) > ApiFields.quantity(one.before()));
  }

  private static String asked(Unplaced pod, String resource) {
    JsonNode ofPod = pod.pod().at("/spec/resources/requests").path(resource);
    if (!ofPod.isMissingNode()) {
      return ofPod.asText();
    }
    return pod.pod().list("/spec/containers").stream()
        .map(one -> one.at("/resources/requests").path(resource).asText("0"))
        .collect(Collectors.joining(" + "));
  }

  /** Whether the pod's request exceeds the capacity of every eligible node. */
  private static boolean isTooLarge(Unplaced pod, String resource) {
    List<ApiObject> nodes = pod.candidates();
    if (!pod.failure().cluster().hasAll("Node", "") || nodes.isEmpty() || pod.mayGetANewNode()) {
      return false;
    }
    double asked = pod.failure().pod().requested(resource);
    return nodes.stream()
        .map(node -> node.at("/status/allocatable"))
        .allMatch(has -> has.isObject() && ApiFields.quantity(has.path(resource).asText()) < asked);
  }
}
