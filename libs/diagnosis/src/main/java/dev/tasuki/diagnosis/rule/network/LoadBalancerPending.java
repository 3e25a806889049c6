package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A Service of the type LoadBalancer has got no address. */
public final class LoadBalancerPending implements ClusterRule {
  /** A controller notices a Service at once, and a cloud then needs minutes. */
  private static final Duration NOTICING = Duration.ofMinutes(1);

  private static final Duration PROVISIONING = Duration.ofMinutes(5);

  @Override
  public Stream<Suspect> check(Situation situation) {
    return situation.subject().services().stream()
        .filter(LoadBalancerPending::waits)
        .flatMap(service -> check(situation, service).stream());
  }

  private static boolean waits(ApiObject service) {
    return service.text("/spec/type").equals("LoadBalancer")
        && service.list("/status/loadBalancer/ingress").isEmpty()
        && service.list("/spec/externalIPs").isEmpty()
        && service.deleted().isEmpty()
        && !service.intends("idle");
  }

  private static Optional<Suspect> check(Situation situation, ApiObject service) {
    Instant since = Writes.edit(service, "spec.type").map(Change::at).orElse(service.created());
    List<ApiEvent> events =
        situation
            .cluster()
            .events(service)
            .filter(event -> !event.resource().text("/reason").matches(".*(Endpoint|Topology).*"))
            .toList();
    // Every try begins with a Normal event, so the latest event may not be the one that says why.
    Optional<ApiEvent> warning = events.stream().filter(ApiEvent::isWarning).findFirst();
    boolean noticed = !events.isEmpty() || !service.list("/metadata/finalizers").isEmpty();
    if (warning.isEmpty()
        && (situation.within(noticed ? PROVISIONING : NOTICING, since)
            || doesWithout(situation, service, since))) {
      return Optional.empty();
    }
    Text summary =
        Phrases.sentences(
            Text.of("diagnosis.balancer-pending", service, situation.age(since)),
            warning
                .map(event -> Text.of("diagnosis.balancer-says", Phrases.quoted(event.message())))
                .orElse(Text.EMPTY));
    String type = service.text("/spec/loadBalancerClass");
    Suspect suspect =
        new Suspect(CauseKind.INGRESS, service, summary)
            .reason("load-balancer")
            .because(type.isEmpty() ? Text.EMPTY : Text.of("diagnosis.balancer-class", type))
            .because(Phrases.edited(situation, service, "spec"));
    if (warning.isPresent()) {
      return Optional.of(suspect.advise(Text.of("diagnosis.controller-advice")));
    }
    boolean ignored = !noticed && situation.cluster().hasAll("Event", service.namespace());
    return Optional.of(
        suspect
            .vague()
            .because(ignored ? Text.of("diagnosis.balancer-ignored") : Text.EMPTY)
            .advise(Text.of("diagnosis.balancer-advice")));
  }

  /** Clusters without load balancers reach such Services by their node ports for years. */
  private static boolean doesWithout(Situation situation, ApiObject service, Instant since) {
    if (situation.names(service)) {
      return false;
    }
    boolean served =
        situation.services().backends(service).stream()
            .anyMatch(one -> situation.traffic().served(one) > 0);
    return !situation.recent(since) && (served || !situation.isOfWholeNamespace());
  }
}
