package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.stream.Stream;

/** An Ingress has no address, and its controller says why. */
public final class IngressNotServed implements ClusterRule {
  /** A controller pauses for up to 17 minutes between its tries. */
  private static final Duration RETRIED = Duration.ofMinutes(20);

  @Override
  public Stream<Suspect> check(Situation situation) {
    return situation
        .cluster()
        .all("Ingress", situation.namespace())
        .filter(_ -> situation.subject().wide())
        .filter(ingress -> ingress.list("/status/loadBalancer/ingress").isEmpty())
        .flatMap(ingress -> check(situation, ingress));
  }

  private static Stream<Suspect> check(Situation situation, ApiObject ingress) {
    return situation
        .cluster()
        .events(ingress)
        .limit(1)
        .filter(event -> event.isWarning() && situation.within(RETRIED, event.at()))
        .map(event ->
            Text.of("diagnosis.ingress-no-address", ingress, Phrases.quoted(event.message())))
        .map(summary ->
            new Suspect(CauseKind.INGRESS, ingress, summary)
                .reason("no-address")
                .advise(Text.of("diagnosis.controller-advice")));
  }
}
