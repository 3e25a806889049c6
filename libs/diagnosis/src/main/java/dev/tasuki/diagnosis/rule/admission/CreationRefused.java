package dev.tasuki.diagnosis.rule.admission;

import static dev.tasuki.diagnosis.change.TemplateFields.CLASSES;
import static dev.tasuki.diagnosis.change.TemplateFields.RESOURCES;
import static dev.tasuki.diagnosis.change.TemplateFields.SECURITY_CONTEXT;
import static dev.tasuki.diagnosis.change.TemplateFields.SERVICE_ACCOUNT;
import static dev.tasuki.diagnosis.change.TemplateFields.VOLUMES;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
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
  private static final TemplateFields FIELDS =
      anyOf(SERVICE_ACCOUNT, CLASSES, RESOURCES, SECURITY_CONTEXT, VOLUMES);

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
                      .reason(
                          refusal.message().contains("service account") ? "service-account" : "")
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
                              && release.touches(FIELDS))
                  .ifPresent(release -> suspect.blame(situation, workload, release, FIELDS));
              return suspect;
            });
  }
}
