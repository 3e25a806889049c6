package dev.tasuki.diagnosis.rule;

import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.Optional;

/** Explains the failure of one workload. Of a list of these, the first that does counts. */
public interface WorkloadRule {
  Optional<Suspect> check(Situation situation, Workload workload);
}
