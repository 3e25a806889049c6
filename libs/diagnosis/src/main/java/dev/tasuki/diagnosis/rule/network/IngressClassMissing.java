package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.Entrances;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.stream.Stream;

/** No controller serves an Ingress, since its class does not exist or it has none. */
public final class IngressClassMissing implements ClusterRule {
  private static final String FIELD = "/spec/ingressClassName";
  private static final String KIND = Entrances.INGRESS_CLASSES.kind();

  @Override
  public Stream<Suspect> check(Situation situation) {
    Entrances entrances = new Entrances(situation);
    return entrances
        .ingressesWithoutAddress()
        .filter(ingress -> lacksItsClass(situation, ingress) && !wasAccepted(situation, ingress))
        .map(ingress -> suspect(situation, ingress))
        .map(suspect -> entrances.behind().map(suspect::in).orElse(suspect));
  }

  private static boolean lacksItsClass(Situation situation, ApiObject ingress) {
    Cluster cluster = situation.cluster();
    if (!ingress.annotation("kubernetes.io/ingress.class").isEmpty()) {
      return false;
    }
    if (!ingress.text(FIELD).isEmpty()) {
      return cluster.lacks(KIND, "", ingress.text(FIELD));
    }
    // Some controllers serve an Ingress without a class, and publish no address.
    return situation.names(ingress)
        && cluster.all(KIND).findAny().isPresent()
        && cluster
            .all(KIND)
            .allMatch(
                one -> one.annotation("ingressclass.kubernetes.io/is-default-class").isEmpty())
        && situation.subject().workloads().stream()
            .allMatch(one -> situation.traffic().served(one) == 0);
  }

  /** A controller can be told to serve a class for which there is no object. */
  private static boolean wasAccepted(Situation situation, ApiObject ingress) {
    return situation
        .cluster()
        .events(ingress)
        .limit(1)
        .anyMatch(event -> !event.isWarning() && !event.at().isBefore(ingress.written()));
  }

  private static Suspect suspect(Situation situation, ApiObject ingress) {
    String wanted = ingress.text(FIELD);
    Suspect suspect =
        new Suspect(
                CauseKind.INGRESS,
                ingress,
                wanted.isEmpty()
                    ? Text.of("diagnosis.entry-class-none", ingress)
                    : Text.of("diagnosis.entry-class-missing", ingress, "IngressClass/" + wanted))
            .reason("class")
            .because(choices(situation.cluster(), Entrances.INGRESS_CLASSES))
            .because(Phrases.edited(situation, ingress, "spec"))
            .advise(Text.of("diagnosis.entry-class-advice", "spec.ingressClassName"));
    // A class that is only guessed could publish an internal site.
    Writes.earlier(ingress, FIELD)
        .filter(earlier -> situation.cluster().find(KIND, "", earlier.asText()).isPresent())
        .ifPresent(earlier -> suspect.fix(ProposedFix.restore(ingress, FIELD, earlier)));
    return suspect;
  }

  static Text choices(Cluster cluster, Read.Custom classes) {
    List<String> names = cluster.all(classes.kind()).map(ApiObject::name).toList();
    return names.isEmpty()
        ? Text.of("diagnosis.entry-classes-none", classes.name())
        : Text.of("diagnosis.entry-classes", Phrases.some(names));
  }
}
