package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Routes;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A route of the Gateway API or of Istio sends to a Service or port that does not exist. */
public final class RouteMisroutes implements ClusterRule {
  @Override
  public Stream<Suspect> check(Situation situation) {
    if (!situation.subject().wide()) {
      return Stream.empty();
    }
    return Routes.in(situation.cluster(), situation.namespace()).stream()
        .filter(one -> leadsNowhere(situation.cluster(), one))
        .map(one -> suspect(situation, one));
  }

  private static boolean leadsNowhere(Cluster cluster, Routes.Destination to) {
    Optional<ApiObject> service = cluster.find("Service", to.namespace(), to.service());
    if (service.isEmpty()) {
      return cluster.lacks("Service", to.namespace(), to.service());
    }
    return to.port() > 0
        && !service.get().list("/spec/ports").isEmpty()
        && !Services.offers(service.get(), List.of(to.port()));
  }

  private static Suspect suspect(Situation situation, Routes.Destination to) {
    Text summary =
        Text.of(
            "diagnosis.route-broken",
            to.route(),
            to.port() > 0 ? to.service() + ":" + to.port() : to.service());
    return new Suspect(CauseKind.INGRESS, to.route(), summary)
        .because(Phrases.edited(situation, to.route(), "spec"))
        .advise(Text.of("diagnosis.ingress-advice"));
  }
}
