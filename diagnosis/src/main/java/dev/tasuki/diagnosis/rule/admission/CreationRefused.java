package dev.tasuki.diagnosis.rule.admission;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.path.Refusal;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.WorkloadRule;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/**
 * Any other refusal, such as for a missing service account or PriorityClass, or by a LimitRange.
 */
public final class CreationRefused implements WorkloadRule {
  private static final String FIELDS =
      "serviceAccount|priorityClass|runtimeClass|resources|ecurityContext|volume";

  @Override
  public Optional<Suspect> check(Situation situation, Workload workload) {
    return Refusal.of(situation, workload)
        .map(
            refusal -> {
              Suspect suspect =
                  new Suspect(
                          CauseKind.CREATION_REFUSED,
                          workload.resource(),
                          Text.of("diagnosis.refused", workload, Phrases.quoted(refusal.message())))
                      .in(workload)
                      .advise(Text.of("diagnosis.refused-advice"));
              if (refusal.message().contains("usage per")) {
                situation
                    .cluster()
                    .all("LimitRange", workload.namespace())
                    .forEach(range -> suspect.because(Text.of("diagnosis.limit-range", range)));
              }
              WorkloadRelease.of(situation.cluster(), workload)
                  .filter(
                      release ->
                          (release.previousServes() || situation.recent(release.at()))
                              && release.pods().isEmpty()
                              && !release.touching(FIELDS).isEmpty())
                  .ifPresent(release -> suspect.blame(situation, workload, release, FIELDS));
              return suspect;
            });
  }
}
