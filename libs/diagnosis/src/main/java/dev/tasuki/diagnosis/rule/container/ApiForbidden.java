package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.INIT_CONTAINERS;
import static dev.tasuki.diagnosis.change.TemplateFields.SERVICE_ACCOUNT;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.WorkedWithout;
import dev.tasuki.diagnosis.rule.WorkloadRule;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** The Kubernetes API denies the service account of the pods what they ask for. */
public final class ApiForbidden implements WorkloadRule {
  @Override
  public Optional<Suspect> check(Situation situation, Workload workload) {

    return situation.errors(workload).reversed().stream()
        .filter(error -> error.kind() == ErrorKind.FORBIDDEN)
        .filter(error ->
            error.text().contains("system:serviceaccount:")
                || (asksApi(workload) && situation.otherErrors(workload).contains(error)))
        .findFirst()
        .map(error -> suspect(situation, workload, error));
  }

  private static boolean asksApi(Workload workload) {
    return workload
        .containers()
        .toString()
        .matches(
            "(?s).*(KUBERNETES_SERVICE_HOST|kubernetes\\.default|kubectl |serviceaccount/token).*");
  }

  private static boolean binds(ApiObject binding, String account) {
    return binding.list("/subjects").stream()
        .filter(one -> one.path("kind").asText().equals("ServiceAccount"))
        .anyMatch(one -> one.path("name").asText().equals(account));
  }

  private static Suspect suspect(Situation situation, Workload workload, ErrorLine error) {
    String account = workload.template().at("/spec/serviceAccountName").asText("default");
    List<String> roles =
        situation
            .cluster()
            .all("RoleBinding", workload.namespace())
            .filter(binding -> binds(binding, account))
            .map(binding -> binding.text("/roleRef/kind") + "/" + binding.text("/roleRef/name"))
            .toList();
    Optional<ApiObject> edited =
        roles.stream()
            .flatMap(id -> situation.cluster().find(workload.namespace(), id).stream())
            .filter(role -> !Phrases.edited(situation, role, "rules").isEmpty())
            .findFirst();
    String object = edited.map(ApiObject::id).orElse("ServiceAccount/" + account);
    Text said = Phrases.quoted(error.text());
    Text summary = Text.of("diagnosis.api-forbidden", account, error.container(), workload, said);
    Suspect suspect =
        new Suspect(CauseKind.API_FORBIDDEN, workload.namespace(), object, summary)
            .in(workload)
            .at(error.pod().name(), error.container())
            .advise(Text.of("diagnosis.api-forbidden-advice"));
    if (edited.isPresent()) {
      ApiObject role = edited.get();
      WorkedWithout worked =
          new WorkedWithout(situation, Writes.edit(role, "rules").orElseThrow().at());
      Writes.earlier(role, "/rules")
          .filter(_ -> worked.isShownFor(workload, List.of(error)))
          .map(rules -> ProposedFix.restore(role, "/rules", rules).thenRestart(workload))
          .ifPresent(suspect::fix);
      return suspect.because(Phrases.edited(situation, role, "rules"));
    }
    if (situation.cluster().hasAll("RoleBinding", workload.namespace())) {
      suspect.because(
          roles.isEmpty()
              ? Text.of("diagnosis.no-binding")
              : Text.of("diagnosis.bound-to", Phrases.some(roles)));
    }
    return Failure.of(situation, workload)
        .map(failure -> failure.orRelease(suspect, anyOf(SERVICE_ACCOUNT, INIT_CONTAINERS)))
        .orElse(suspect);
  }
}
