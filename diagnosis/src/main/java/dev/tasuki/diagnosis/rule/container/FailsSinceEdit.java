package dev.tasuki.diagnosis.rule.container;

import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ConfigEdit;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Containers fail that started after an edit of a ConfigMap or Secret that they read. */
public final class FailsSinceEdit implements PodRule {
  @Override
  public Optional<Suspect> check(Failure failure) {
    Situation situation = failure.situation();
    Container container = failure.container();
    if (container.end().isEmpty()
        && (!container.running()
            || situation.within(Duration.ofSeconds(30), container.started()))) {
      return Optional.empty();
    }
    List<Pod> failing = situation.failing(failure.workload());
    List<Pod> healthy =
        failure.workload().ready().stream().filter(pod -> !failing.contains(pod)).toList();
    Instant released =
        failure.release(Failure.ANY_FIELD).map(WorkloadRelease::at).orElse(Instant.EPOCH);
    return ConfigEdit.of(situation, failure.workload())
        .filter(edit -> edit.at().isAfter(released) && !container.started().isBefore(edit.at()))
        .filter(
            edit ->
                healthy.stream().allMatch(edit::predates)
                    && (!healthy.isEmpty() || situation.recent(edit.at())))
        .findFirst()
        .map(
            edit ->
                failure
                    .suspect(
                        edit.suspect(
                            Text.of("diagnosis.config-changed", failure.where(), edit.source())))
                    .because(failure.log())
                    .because(
                        healthy.isEmpty()
                            ? Text.EMPTY
                            : Text.of("diagnosis.config-old-pods", healthy.size())));
  }
}
