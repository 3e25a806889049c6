package dev.tasuki.diagnosis.rule;

import dev.tasuki.diagnosis.path.Situation;
import java.util.stream.Stream;

/** Finds causes that belong to no single workload or call. */
public interface ClusterRule {
  Stream<Suspect> check(Situation situation);
}
