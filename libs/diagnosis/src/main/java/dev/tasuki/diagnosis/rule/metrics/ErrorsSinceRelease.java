package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/** A workload's error rate has risen just after its release, and that of nothing that it calls. */
final class ErrorsSinceRelease {
  private ErrorsSinceRelease() {}

  static Optional<Suspect> check(SnapshotMetrics measured, Workload workload) {
    Optional<Rise> errors = measured.rise(workload, Signal.ERRORS).filter(rise -> !rise.over());
    if (errors.isEmpty()
        || measured.graph().callees(workload).stream()
            .anyMatch(one -> measured.rise(one, Signal.ERRORS).isPresent())) {
      return Optional.empty();
    }
    return measured
        .releaseBefore(workload, errors.get())
        .map(release ->
            new Suspect(
                    CauseKind.RELEASE,
                    workload.resource(),
                    Text.of("diagnosis.errors-since-release", workload))
                .in(workload)
                .because(errors.get())
                .blame(measured.situation(), workload, release, TemplateFields.SPEC));
  }
}
