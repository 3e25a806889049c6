package dev.tasuki.diagnosis.rule.admission;

import static dev.tasuki.diagnosis.change.TemplateFields.HOST_ACCESS;
import static dev.tasuki.diagnosis.change.TemplateFields.SECURITY_CONTEXT;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.Refusal;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.WorkedWithout;
import dev.tasuki.diagnosis.rule.WorkloadRule;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** The namespace enforces a Pod Security Standard that the pods do not meet. */
public final class PodSecurityRefuses implements WorkloadRule {
  private static final String LABEL = "pod-security.kubernetes.io/enforce";

  @Override
  public Optional<Suspect> check(Situation situation, Workload workload) {
    return Refusal.of(situation, workload)
        .map(Refusal::message)
        .filter(message -> message.contains("violates PodSecurity"))
        .map(message -> suspect(situation, workload, message));
  }

  private static Suspect suspect(Situation situation, Workload workload, String message) {
    String namespace = workload.namespace();
    Text said = Phrases.quoted(ShortText.of(message, 200));
    Text summary = Text.of("diagnosis.pod-security", namespace, workload, said);
    Suspect suspect =
        new Suspect(CauseKind.POD_SECURITY, "", "Namespace/" + namespace, summary)
            .in(workload)
            .advise(Text.of("diagnosis.pod-security-comply", workload, demands(message)));
    situation
        .cluster()
        .find("Namespace", "", namespace)
        .ifPresent(one -> blameLabel(situation, workload, one, message, suspect));
    TemplateFields fields = anyOf(SECURITY_CONTEXT, HOST_ACCESS);
    WorkloadRelease.of(situation.cluster(), workload)
        .filter(release -> release.previousServes() && release.touches(fields))
        .ifPresent(release -> suspect.blame(situation, workload, release, fields));
    return suspect;
  }

  private static void blameLabel(
      Situation situation,
      Workload workload,
      ApiObject namespace,
      String message,
      Suspect suspect) {
    Optional<Change> edit =
        Writes.editOfOnly(namespace, "pod-security.kubernetes.io/")
            .filter(one ->
                List.of(one.field().split(", ", -1)).contains("metadata.labels." + LABEL)
                    && situation.recent(one.at()));
    if (edit.isEmpty()) {
      return;
    }
    suspect.because(Phrases.changed(situation, edit.get()));
    if (new WorkedWithout(situation, edit.get().at()).isShownFor(workload)) {
      JsonNode lower =
          message.contains("\"restricted")
              ? TextNode.valueOf("baseline")
              : MissingNode.getInstance();
      suspect.fix(
          ProposedFix.restore(namespace, "/metadata/labels" + ApiFields.step(LABEL), lower)
              .thenRestart(workload));
    }
  }

  /** The violations, each reduced to what must be set if the message says that. */
  private static String demands(String message) {
    String violations = message.replaceFirst(".*violates PodSecurity \"[^\"]*\": ", "");
    return ShortText.of(
        violations.replaceAll("(^|, )[^(),]*\\(([^()]* must [^()]*)\\)", "$1$2"), 450);
  }
}
