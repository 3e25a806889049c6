package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ClusterNames;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.ApiSelectors;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** CoreDNS has no pod that serves, or its Service does not lead to them. */
public final class DnsDown implements DnsRule {
  @Override
  public Optional<Suspect> check(Situation situation, Workload caller, Call call) {
    if (ClusterNames.resolvesOnItsNode(situation.cluster(), caller)) {
      return Optional.empty();
    }
    Optional<ApiObject> coredns =
        situation.cluster().find("Deployment", ClusterNames.NAMESPACE, ClusterNames.COREDNS);
    if (coredns.isEmpty()) {
      return Optional.empty();
    }
    Workload workload = new Workload(coredns.get(), List.of());
    if (workload.available() == 0) {
      return Optional.of(withoutPods(situation, workload));
    }
    return situation
        .cluster()
        .find("Service", ClusterNames.NAMESPACE, ClusterNames.SERVICE)
        .flatMap(service -> wrongSelector(situation, service, workload));
  }

  private static Suspect withoutPods(Situation situation, Workload coredns) {
    Text corefile =
        situation
            .cluster()
            .find("ConfigMap", ClusterNames.NAMESPACE, ClusterNames.COREDNS)
            .map(map -> Phrases.edited(situation, map, "data"))
            .orElse(Text.EMPTY);
    Text summary = Text.of("diagnosis.dns-down", coredns, coredns.desired());
    Suspect suspect =
        new Suspect(CauseKind.DNS_DOWN, coredns.resource(), summary)
            .because(Phrases.edited(situation, coredns.resource(), "spec"))
            .because(corefile)
            .advise(Text.of("diagnosis.dns-advice"));
    if (coredns.desired() > 0) {
      return suspect;
    }
    return suspect
        .because(Text.of("diagnosis.zero", coredns, "Service/" + ClusterNames.SERVICE))
        .fix(ProposedFix.scale(coredns, 2, false));
  }

  private static Optional<Suspect> wrongSelector(
      Situation situation, ApiObject service, Workload coredns) {
    Text edited = Phrases.edited(situation, service, "spec.selector");
    if (edited.isEmpty() || ApiSelectors.has(service.at("/spec/selector"), coredns.podLabels())) {
      return Optional.empty();
    }
    return Optional.of(
        new Suspect(CauseKind.DNS_DOWN, service, SelectsNoPod.summary(service))
            .because(edited)
            .fix(ProposedFix.restore(service, "/spec/selector", SelectsNoPod.selector(coredns))));
  }
}
