package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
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

/** A Service also sends to pods of workloads that do not have its port. */
public final class SelectsOtherPods implements ServiceRule {
  @Override
  public Optional<Suspect> check(Situation situation, Call call, ApiObject service) {
    List<Workload> backends = situation.backends(call);
    Optional<Workload> meant =
        SelectsNoPod.meant(situation, service)
            .filter(one -> SelectsNoPod.listens(service, one))
            .or(
                () ->
                    backends.stream()
                        .filter(one -> SelectsNoPod.listens(service, one))
                        .findFirst());
    boolean numbered =
        service.list("/spec/ports").stream().allMatch(port -> !port.path("targetPort").isTextual());
    List<Workload> strangers =
        backends.stream()
            .filter(
                one ->
                    !one.ready().isEmpty()
                        && !SelectsNoPod.listens(service, one)
                        && (call.fails() || !Services.ports(one).isEmpty()))
            .toList();
    return meant
        .filter(one -> !strangers.isEmpty() && (numbered || !backends.contains(one)))
        .map(
            one -> {
              Text edited = Phrases.edited(situation, service, "spec.selector");
              Suspect suspect =
                  new Suspect(
                          CauseKind.SERVICE_SELECTOR,
                          service,
                          Text.of(
                              "diagnosis.selects-others",
                              ApiFields.pairs(service.at("/spec/selector")),
                              service,
                              Phrases.some(strangers)))
                      .because(edited);
              return ApiSelectors.has(SelectsNoPod.selector(one), strangers.getFirst().podLabels())
                  ? suspect.advise(Text.of("diagnosis.selects-others-advice", one))
                  : suspect.fix(
                      ProposedFix.restore(service, "/spec/selector", SelectsNoPod.selector(one)));
            });
  }
}
