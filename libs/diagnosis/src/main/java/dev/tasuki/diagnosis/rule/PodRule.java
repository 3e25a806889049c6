package dev.tasuki.diagnosis.rule;

import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.Optional;

/** Explains the failure of a workload by its worst pod. */
public interface PodRule extends WorkloadRule {
  Optional<Suspect> check(Failure failure);

  @Override
  default Optional<Suspect> check(Situation situation, Workload workload) {
    return Failure.of(situation, workload).flatMap(this::check);
  }
}
