package dev.tasuki.diagnosis.rule.network;

import com.fasterxml.jackson.databind.JsonNode;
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
import java.util.function.Predicate;

/** A Service also sends to pods of workloads that do not have its port. */
public final class SelectsOtherPods implements ServiceRule {
  @Override
  public Optional<Suspect> check(Situation situation, Call call, ApiObject service) {
    List<Workload> backends = situation.backends(call);
    Predicate<Workload> listens = one -> SelectsNoPod.listens(service, one);
    Optional<Workload> meant =
        SelectsNoPod.meant(situation, service)
            .filter(listens)
            .or(() -> backends.stream().filter(listens).findFirst());
    boolean numbered =
        service.list("/spec/ports").stream().allMatch(port -> !port.path("targetPort").isTextual());
    List<Workload> strangers =
        backends.stream()
            .filter(one -> !one.ready().isEmpty() && !listens.test(one))
            .filter(one -> call.fails() || !Services.ports(one).isEmpty())
            .toList();
    if (meant.isEmpty() || strangers.isEmpty() || (!numbered && backends.contains(meant.get()))) {
      return Optional.empty();
    }
    String selector = ApiFields.pairs(service.at("/spec/selector"));
    Text summary = Text.of("diagnosis.selects-others", selector, service, Phrases.some(strangers));
    Suspect suspect =
        new Suspect(CauseKind.SERVICE_SELECTOR, service, summary)
            .because(Phrases.edited(situation, service, "spec.selector"));
    JsonNode narrower = SelectsNoPod.selector(meant.get());
    return Optional.of(
        ApiSelectors.has(narrower, strangers.getFirst().podLabels())
            ? suspect.advise(Text.of("diagnosis.selects-others-advice", meant.get()))
            : suspect.fix(ProposedFix.restore(service, "/spec/selector", narrower)));
  }
}
