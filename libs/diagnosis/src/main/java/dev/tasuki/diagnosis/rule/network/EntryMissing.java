package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.stream.Stream;

/** The Service that was asked about is gone, and nothing else leads to the workload of its name. */
public final class EntryMissing implements ClusterRule {
  @Override
  public Stream<Suspect> check(Situation situation) {
    String of = situation.cluster().snapshot().asked().of();
    return situation.subject().workloads().stream()
        .filter(
            one -> !situation.subject().exists() && of.equals("Service/" + one.resource().name()))
        .filter(one -> !Services.ports(one).isEmpty() && situation.services().of(one).isEmpty())
        .map(one -> suspect(of, one));
  }

  private static Suspect suspect(String service, Workload orphan) {
    Text summary = Text.of("diagnosis.orphan", orphan);
    String selector = ApiFields.pairs(SelectsNoPod.selector(orphan));
    return new Suspect(CauseKind.SERVICE_MISSING, orphan.namespace(), service, summary)
        .in(orphan)
        .advise(Text.of("diagnosis.expose", selector, Services.ports(orphan)));
  }
}
