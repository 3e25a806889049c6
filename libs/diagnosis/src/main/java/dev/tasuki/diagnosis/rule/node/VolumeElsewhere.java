package dev.tasuki.diagnosis.rule.node;

import static dev.tasuki.diagnosis.change.TemplateFields.CLAIMS;
import static dev.tasuki.diagnosis.change.TemplateFields.NODE_SELECTION;
import static dev.tasuki.diagnosis.change.TemplateFields.POD_AFFINITY;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** The pod's volume can only be used where the pod may not run. */
public final class VolumeElsewhere implements SchedulingRule {
  @Override
  public Optional<Suspect> check(Unplaced pod) {
    Failure failure = pod.failure();
    boolean conflict =
        pod.says(
            "volume node affinity|PersistentVolume's node affinity|volume zone|ReadWriteOncePod");
    // In a cluster of several zones the scheduler always says so of the other zones.
    if (!conflict
        || (!pod.eligible().isEmpty()
            && pod.says("Insufficient|Too many pods|unschedulable|taint")
            && !pod.says("anti-affinity"))) {
      return Optional.empty();
    }
    List<String> claims =
        failure.cluster().claims(pod.pod()).map(VolumeElsewhere::withAccessModes).toList();
    String selector = ApiFields.pairs(pod.pod().at("/spec/nodeSelector"));
    Suspect suspect =
        failure
            .suspect(
                CauseKind.VOLUME_CONFLICT,
                Text.of(
                    "diagnosis.volume-conflict",
                    Phrases.some(claims.isEmpty() ? pod.claimNames() : claims),
                    failure.workload()))
            .because(pod.scheduler())
            .because(selector.isEmpty() ? Text.EMPTY : Text.of("diagnosis.pod-selects", selector))
            .advise(Text.of("diagnosis.volume-conflict-advice"));
    return Optional.of(pod.fewerOrRelease(suspect, anyOf(NODE_SELECTION, POD_AFFINITY, CLAIMS)));
  }

  private static String withAccessModes(ApiObject claim) {
    return claim + " (" + String.join(", ", ApiFields.texts(claim.at("/spec/accessModes"))) + ")";
  }
}
