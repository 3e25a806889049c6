package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.SPEC;

import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ConfigEdit;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.Verdict;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Containers fail that started after an edit of a ConfigMap or Secret that they read. */
public final class FailsSinceEdit implements PodRule {
  @Override
  public Optional<Suspect> check(Failure failure) {
    Situation situation = failure.situation();
    Container container = failure.container();
    if (container.end().isEmpty() && !container.running()) {
      return Optional.empty();
    }
    List<Pod> failing = situation.failing(failure.workload());
    List<Pod> healthy =
        failure.workload().ready().stream().filter(pod -> !failing.contains(pod)).toList();
    // A release that changes only a checksum is how a chart makes pods read the edit.
    Instant released = failure.release(SPEC).map(WorkloadRelease::at).orElse(Instant.EPOCH);
    Optional<Suspect> edit =
        ConfigEdit.of(situation, failure.workload())
            .filter(one -> one.at().isAfter(released) && !container.started().isBefore(one.at()))
            .filter(one -> !healthy.isEmpty() || situation.recent(one.at()))
            .map(one -> failure.suspect(one.suspect(summary(failure, one))))
            .filter(one -> Verdict.stands(situation, one))
            .findFirst();
    if (edit.isEmpty()) {
      return beforeTheRelease(failure);
    }
    Suspect suspect = edit.get().because(failure.log());
    failure
        .lastError()
        .filter(ErrorLine::namesACause)
        .flatMap(ErrorLine::known)
        .ifPresent(row -> suspect.known(row).because(row.meaning()));
    return Optional.of(
        suspect.because(
            healthy.isEmpty() ? Text.EMPTY : Text.of("diagnosis.config-old-pods", healthy.size())));
  }

  private static Optional<Suspect> beforeTheRelease(Failure failure) {
    return failure
        .rivals()
        .flatMap(rivals -> rivals.edit().map(edit -> rivals.blame(edit, summary(failure, edit))))
        .map(suspect -> failure.suspect(suspect).because(failure.log()));
  }

  private static Text summary(Failure failure, ConfigEdit edit) {
    return Text.of("diagnosis.config-changed", failure.where(), edit.source());
  }
}
