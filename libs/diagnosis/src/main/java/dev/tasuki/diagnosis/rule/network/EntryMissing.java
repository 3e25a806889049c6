package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.values.message.Text;
import java.util.stream.Stream;

/** The Service that was asked about is gone, and nothing else leads to the workload of its name. */
public final class EntryMissing implements ClusterRule {
  @Override
  public Stream<Suspect> check(Situation situation) {
    String of = situation.cluster().snapshot().asked().of();
    return situation.subject().workloads().stream()
        .filter(
            one ->
                !situation.subject().exists()
                    && of.equals("Service/" + one.resource().name())
                    && !Services.ports(one).isEmpty())
        .filter(
            one ->
                situation
                    .cluster()
                    .all("Service", one.namespace())
                    .noneMatch(service -> situation.services().backends(service).contains(one)))
        .map(
            one ->
                new Suspect(
                        CauseKind.SERVICE_MISSING,
                        one.namespace(),
                        of,
                        Text.of("diagnosis.orphan", one))
                    .in(one)
                    .advise(
                        Text.of(
                            "diagnosis.expose",
                            ApiFields.pairs(SelectsNoPod.selector(one)),
                            Services.ports(one))));
  }
}
