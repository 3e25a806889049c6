package dev.tasuki.diagnosis.rule.node;

import static dev.tasuki.diagnosis.change.TemplateFields.POD_AFFINITY;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/** The pod's affinity to other pods, or its spread, cannot be met. */
public final class AffinityUnmet implements SchedulingRule {
  @Override
  public Optional<Suspect> check(Unplaced pod) {
    if (!pod.says("anti-affinity|pod affinity|topology spread")
        || pod.says("Insufficient|Too many pods")) {
      return Optional.empty();
    }
    Failure failure = pod.failure();
    String rule =
        pod.says("anti-affinity")
            ? "pod anti-affinity"
            : pod.says("pod affinity") ? "pod affinity" : "topologySpreadConstraints";
    Suspect suspect =
        failure
            .suspect(
                CauseKind.POD_AFFINITY,
                Text.of(
                    "diagnosis.affinity-unplaced",
                    failure.workload(),
                    failure.workload().desired(),
                    rule,
                    failure.workload().live().stream().filter(one -> one.node().isEmpty()).count()))
            .reason(
                rule.equals("topologySpreadConstraints")
                    ? "spread"
                    : rule.substring("pod ".length()))
            .because(pod.scheduler())
            .advise(Text.of("diagnosis.affinity-advice"));
    return Optional.of(pod.fewerOrRelease(suspect, POD_AFFINITY));
  }
}
