package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Entrances;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.CustomResource;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** No Gateway serves a route. The last fault on the way from route to Gateway to class is named. */
public final class RouteNotServed implements ClusterRule {
  /** A Gateway waits for a load balancer too. */
  private static final Duration PROVISIONING = Duration.ofMinutes(5);

  @Override
  public Stream<Suspect> check(Situation situation) {
    Entrances entrances = new Entrances(situation);
    return entrances
        .routes()
        .flatMap(route -> check(situation, route).stream())
        .map(suspect -> entrances.behind().map(suspect::in).orElse(suspect));
  }

  private static Optional<Suspect> check(Situation situation, ApiObject route) {
    List<Entrances.Parent> parents = Entrances.parents(route);
    List<Suspect> faults =
        parents.stream().flatMap(parent -> ofParent(situation, route, parent).stream()).toList();
    if (faults.size() == parents.size()) {
      return faults.stream().findFirst();
    }
    boolean refused =
        route.condition("Accepted", "False").isPresent()
            && route.condition("Accepted", "True").isEmpty();
    return refused ? complaintOf(situation, route) : Optional.empty();
  }

  private static Optional<Suspect> ofParent(
      Situation situation, ApiObject route, Entrances.Parent parent) {
    Cluster cluster = situation.cluster();
    if (cluster.lacks(Entrances.GATEWAY, parent.namespace(), parent.name())) {
      String gateway = parent.namespace() + "/Gateway/" + parent.name();
      return Optional.of(
          new Suspect(
                  CauseKind.INGRESS, route, Text.of("diagnosis.reference-missing", route, gateway))
              .reason("gateway")
              .because(Phrases.edited(situation, route, "spec"))
              .advise(Text.of("diagnosis.gateway-advice")));
    }
    return cluster
        .find(Entrances.GATEWAY, parent.namespace(), parent.name())
        .filter(gateway -> !Entrances.isProgrammed(gateway))
        .flatMap(gateway -> ofGateway(situation, gateway))
        .map(suspect -> suspect.because(Text.of("diagnosis.gateway-of", route)));
  }

  private static Optional<Suspect> ofGateway(Situation situation, ApiObject gateway) {
    Cluster cluster = situation.cluster();
    String kind = Entrances.GATEWAY_CLASSES.kind();
    String name = gateway.text("/spec/gatewayClassName");
    if (cluster.lacks(kind, "", name)) {
      Text summary = Text.of("diagnosis.entry-class-missing", gateway, "GatewayClass/" + name);
      return Optional.of(
          new Suspect(CauseKind.INGRESS, gateway, summary)
              .reason("class")
              .because(IngressClassMissing.choices(cluster, Entrances.GATEWAY_CLASSES))
              .advise(Text.of("diagnosis.entry-class-advice", "spec.gatewayClassName")));
    }
    if (situation.within(PROVISIONING, gateway.created())) {
      return Optional.empty();
    }
    Optional<ApiObject> type = cluster.find(kind, "", name);
    if (type.flatMap(one -> one.condition("Accepted", "Unknown")).isPresent()) {
      Text summary = Text.of("diagnosis.entry-class-ignored", name, gateway);
      return Optional.of(
          new Suspect(CauseKind.INGRESS, type.orElseThrow(), summary)
              .reason("class")
              .advise(Text.of("diagnosis.entry-class-ignored-advice")));
    }
    return type.flatMap(one -> complaintOf(situation, one))
        .or(() -> complaintOf(situation, gateway).map(Suspect::vague));
  }

  private static Optional<Suspect> complaintOf(Situation situation, ApiObject object) {
    return new CustomResource(object)
        .complaint()
        .map(said -> Text.of("diagnosis.controller-reports", object, Phrases.quoted(said.words())))
        .map(summary ->
            new Suspect(CauseKind.INGRESS, object, summary)
                .reason("gateway")
                .because(Phrases.edited(situation, object, "spec"))
                .advise(Text.of("diagnosis.controller-advice")));
  }
}
