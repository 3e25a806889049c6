package dev.tasuki.diagnosis.rule.network;

import static dev.tasuki.diagnosis.change.TemplateFields.LABELS;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.ApiSelectors;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** The selector of a Service fits no workload. */
public final class SelectsNoPod implements ServiceRule {
  @Override
  public Optional<Suspect> check(Situation situation, Call call, ApiObject service) {
    if (!situation.backends(call).isEmpty() || !situation.services().endpoints(service).isEmpty()) {
      return Optional.empty();
    }
    Text edited = Phrases.edited(situation, service, "spec.selector");
    Suspect suspect =
        new Suspect(CauseKind.SERVICE_SELECTOR, service, summary(service)).because(edited);
    Optional<Workload> found = meant(situation, service);
    if (found.isEmpty()) {
      return Optional.of(suspect.advise(Text.of("diagnosis.selects-none-advice")));
    }
    Workload meant = found.get();
    suspect
        .because(Text.of("diagnosis.meant", meant, ApiFields.pairs(selector(meant))))
        .fix(ProposedFix.restore(service, "/spec/selector", selector(meant)));
    WorkloadRelease.of(situation.cluster(), meant)
        .filter(release -> edited.isEmpty() && selectedBefore(service, release))
        .ifPresent(release -> suspect.blame(situation, meant, release, LABELS));
    return Optional.of(suspect);
  }

  static Text summary(ApiObject service) {
    return Text.of(
        "diagnosis.selects-none", service, ApiFields.pairs(service.at("/spec/selector")));
  }

  private static boolean selectedBefore(ApiObject service, WorkloadRelease release) {
    return ApiSelectors.has(
        service.at("/spec/selector"), ApiFields.map(release.previous().template().path("labels")));
  }

  /** The one workload that has the Service's name, or else its ports. */
  static Optional<Workload> meant(Situation situation, ApiObject service) {
    List<Workload> all =
        situation.workloads().stream()
            .filter(one -> one.namespace().equals(service.namespace()))
            .filter(one -> !one.isJob() && !selector(one).isEmpty())
            .toList();
    Optional<Workload> namesake =
        all.stream().filter(one -> one.resource().name().equals(service.name())).findFirst();
    if (namesake.isPresent()) {
      return namesake;
    }
    List<Workload> byPort =
        all.stream()
            .filter(one -> listens(service, one) && !hasAnotherService(situation, service, one))
            .toList();
    return byPort.size() == 1 ? Optional.of(byPort.getFirst()) : Optional.empty();
  }

  /**
   * Many programs listen on the same port, so a workload that has its own Service is not the
   * missing backend.
   */
  private static boolean hasAnotherService(
      Situation situation, ApiObject service, Workload workload) {
    List<ApiObject> own = situation.services().of(workload);
    return !own.isEmpty() && !own.contains(service);
  }

  static boolean listens(ApiObject service, Workload workload) {
    return service.list("/spec/ports").stream()
        .anyMatch(port -> Services.ports(workload).contains(Services.target(port, workload)));
  }

  static JsonNode selector(Workload workload) {
    return workload.resource().at("/spec/selector/matchLabels");
  }
}
