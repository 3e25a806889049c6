package dev.tasuki.diagnosis.rule.node;

import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import java.util.Optional;

/** Explains why a pod has no node. */
public interface SchedulingRule extends PodRule {
  Optional<Suspect> check(Unplaced pod);

  @Override
  default Optional<Suspect> check(Failure failure) {
    return Unplaced.of(failure)
        .flatMap(pod ->
            check(pod)
                .map(
                    suspect -> suspect.because(NodesOnDemand.said(pod)).because(pod.heldByARun())));
  }
}
