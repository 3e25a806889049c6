package dev.tasuki.diagnosis.rule.admission;

import static dev.tasuki.diagnosis.change.TemplateFields.CLASSES;
import static dev.tasuki.diagnosis.change.TemplateFields.RESOURCES;
import static dev.tasuki.diagnosis.change.TemplateFields.SECURITY_CONTEXT;
import static dev.tasuki.diagnosis.change.TemplateFields.SERVICE_ACCOUNT;
import static dev.tasuki.diagnosis.change.TemplateFields.VOLUMES;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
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
    return Refusal.of(situation, workload).map(one -> suspect(situation, workload, one.message()));
  }

  private static Suspect suspect(Situation situation, Workload workload, String message) {
    Text summary = Text.of("diagnosis.refused", workload, Phrases.quoted(message));
    Suspect suspect =
        new Suspect(CauseKind.CREATION_REFUSED, workload.resource(), summary)
            .reason(message.contains("service account") ? "service-account" : "")
            .in(workload)
            .advise(Text.of("diagnosis.refused-advice"));
    if (message.contains("usage per")) {
      situation
          .cluster()
          .all("LimitRange", workload.namespace())
          .forEach(range -> suspect.because(Text.of("diagnosis.limit-range", range)));
    }
    situation
        .recentRelease(workload, FIELDS)
        .filter(release -> release.pods().isEmpty())
        .ifPresent(release -> suspect.blame(situation, workload, release, FIELDS));
    return suspect;
  }
}
