package dev.tasuki.diagnosis.rule.node;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Optional;

/** The pod has no node for another reason, or no scheduler has looked at it. */
public final class Unschedulable implements SchedulingRule {
  @Override
  public Optional<Suspect> check(Unplaced pod) {
    Failure failure = pod.failure();
    if (pod.message().isEmpty()
        && failure.situation().within(Duration.ofSeconds(30), pod.pod().created())) {
      return Optional.empty();
    }
    Suspect suspect =
        failure
            .suspect(
                CauseKind.UNSCHEDULABLE,
                Text.of(
                    "diagnosis.unschedulable",
                    failure.pod(),
                    failure.workload(),
                    failure.situation().age(pod.pod().created())))
            .because(
                pod.message().isEmpty()
                    ? Text.of("diagnosis.no-scheduler", pod.pod().text("/spec/schedulerName"))
                    : pod.scheduler())
            .advise(Text.of("diagnosis.unschedulable-advice"));
    return Optional.of(failure.orRelease(suspect, "schedul|nodeSelector|ffinity|tolerations"));
  }
}
