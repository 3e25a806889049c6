package dev.tasuki.diagnosis.rule.node;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.regex.Pattern;

/** A claim that the pod mounts does not exist, or has no volume. */
public final class ClaimUnusable implements SchedulingRule {
  private static final String CLAIM = "PersistentVolumeClaim";
  private static final Pattern NOT_FOUND =
      Pattern.compile("persistentvolumeclaim \"([^\"]+)\" (not found|is being deleted)");

  @Override
  public Optional<Suspect> check(Unplaced pod) {
    Failure failure = pod.failure();
    return ApiFields.group(NOT_FOUND, pod.message())
        .or(
            () ->
                pod.claimNames().stream()
                    .filter(name -> failure.cluster().lacks(CLAIM, pod.pod().namespace(), name))
                    .findFirst())
        .map(
            name ->
                failure.orRelease(
                    failure
                        .suspect(
                            CauseKind.CLAIM_MISSING,
                            Text.of("diagnosis.claim-missing", failure.workload(), name))
                        .because(pod.scheduler())
                        .advise(Text.of("diagnosis.claim-missing-advice")),
                    "claimName"))
        .or(
            () ->
                pod.claims().stream()
                    .filter(
                        claim ->
                            !claim.text("/status/phase").equals("Bound")
                                && (pod.message().isEmpty()
                                    || pod.says(
                                        "unbound|persistent volumes to bind|VolumeBinding|storageclass")))
                    .findFirst()
                    .map(claim -> unbound(pod, claim)));
  }

  private static Suspect unbound(Unplaced pod, ApiObject claim) {
    Failure failure = pod.failure();
    String type = claim.text("/spec/storageClassName");
    Suspect suspect =
        failure
            .suspect(
                new Suspect(
                    CauseKind.CLAIM_UNBOUND,
                    claim,
                    Text.of("diagnosis.claim-unbound", claim, failure.workload())))
            .because(
                !type.isEmpty() && failure.cluster().lacks("StorageClass", "", type)
                    ? Text.of("diagnosis.class-missing", type)
                    : Text.EMPTY)
            .because(
                failure
                    .cluster()
                    .events(claim)
                    .findFirst()
                    .map(event -> Text.of("diagnosis.says", Phrases.quoted(event.message())))
                    .orElseGet(pod::scheduler))
            .advise(Text.of("diagnosis.claim-unbound-advice"));
    return failure.orRelease(suspect, "claimName");
  }
}
