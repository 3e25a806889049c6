package dev.tasuki.diagnosis.rule.node;

import static dev.tasuki.diagnosis.change.TemplateFields.CLAIMS;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.admission.FullQuota;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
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
    Cluster cluster = pod.failure().cluster();
    Optional<String> missing =
        ApiFields.group(NOT_FOUND, pod.message())
            .or(() ->
                pod.claimNames().stream()
                    .filter(name -> cluster.lacks(CLAIM, pod.pod().namespace(), name))
                    .findFirst());
    if (missing.isPresent()) {
      return Optional.of(missing(pod, missing.get()));
    }
    if (!pod.message().isEmpty()
        && !pod.says("unbound|persistent volumes to bind|VolumeBinding|storageclass")) {
      return Optional.empty();
    }
    return cluster
        .claims(pod.pod())
        .filter(claim -> !claim.text("/status/phase").equals("Bound"))
        .findFirst()
        .map(claim -> unbound(pod, claim));
  }

  private static Suspect missing(Unplaced pod, String name) {
    Failure failure = pod.failure();
    Optional<Suspect> quota = FullQuota.forClaim(failure.situation(), pod.pod().namespace(), name);
    if (quota.isPresent() && failure.release(CLAIMS).isEmpty()) {
      return failure.suspect(quota.get()).because(pod.scheduler());
    }
    return failure.orRelease(
        failure
            .suspect(
                CauseKind.CLAIM_MISSING,
                Text.of("diagnosis.claim-missing", failure.workload(), name))
            .because(pod.scheduler())
            .advise(Text.of("diagnosis.claim-missing-advice")),
        CLAIMS);
  }

  private static Suspect unbound(Unplaced pod, ApiObject claim) {
    Failure failure = pod.failure();
    Optional<VolumeMismatch> mismatch = VolumeMismatch.of(failure.cluster(), claim);
    Text said =
        failure
            .cluster()
            .events(claim)
            .findFirst()
            .map(event -> Text.of("diagnosis.says", Phrases.quoted(event.message())))
            .orElseGet(pod::scheduler);
    Text summary = Text.of("diagnosis.claim-unbound", claim, failure.workload());
    Suspect suspect =
        failure
            .suspect(new Suspect(CauseKind.CLAIM_UNBOUND, claim, summary))
            .reason(mismatch.map(VolumeMismatch::reason).orElse(""))
            .because(mismatch.map(VolumeMismatch::text).orElse(Text.EMPTY))
            .because(said)
            .advise(Text.of("diagnosis.claim-unbound-advice"));
    return failure.orRelease(suspect, CLAIMS);
  }
}
