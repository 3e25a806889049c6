package dev.tasuki.diagnosis.rule.node;

import static dev.tasuki.diagnosis.change.TemplateFields.POD_AFFINITY;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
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
    Workload workload = failure.workload();
    long waiting = workload.live().stream().filter(one -> one.node().isEmpty()).count();
    Text summary =
        Text.of("diagnosis.affinity-unplaced", workload, workload.desired(), rule, waiting);
    Suspect suspect =
        failure
            .suspect(CauseKind.POD_AFFINITY, summary)
            .reason(rule.startsWith("pod ") ? rule.substring("pod ".length()) : "spread")
            .because(pod.scheduler())
            .advise(Text.of("diagnosis.affinity-advice"));
    return Optional.of(pod.fewerOrRelease(suspect, POD_AFFINITY));
  }
}
