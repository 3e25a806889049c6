package dev.tasuki.activities.hosting;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** Says which configured cluster Tasuki runs in, and which runbooks can interrupt it there. */
public record HostingCheckup(HostingClusters clusters, Supplier<Library> library, Locale language)
    implements Checkup {
  @Override
  public String part() {
    return "clusters";
  }

  @Override
  public Diagnosis.Condition unseen() {
    return Diagnosis.Condition.LEFT_OUT;
  }

  @Override
  public List<Diagnosis> look() {
    return clusters.all().stream().map(hosting -> warning(hosting.cluster())).toList();
  }

  private Diagnosis warning(Target cluster) {
    List<String> runbooks =
        library.get().runbooks().entrySet().stream()
            .filter(it -> it.getValue().calls().stream().anyMatch(call -> reaches(call, cluster)))
            .map(it -> it.getKey())
            .toList();
    Text text =
        runbooks.isEmpty()
            ? Text.of("checkup.hosting")
            : Text.of("checkup.hosting.runbooks", String.join(", ", runbooks));
    return Diagnosis.warning(
        part() + "." + cluster.name(),
        text.in(language),
        Text.of("checkup.hosting.fix").in(language));
  }

  private static boolean reaches(ContractFacts call, Target cluster) {
    return Disruption.of(call).stream()
        .anyMatch(it ->
            it.reach() == Disruption.Reach.NODE
                || (it.reach() == Disruption.Reach.ACCOUNT && !cluster.account().isEmpty()));
  }
}
