package dev.tasuki.activities.kubernetes.access;

import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.runner.RunnerRoles;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;

/** Checks that a cluster's identities have the Roles that its runners need. */
public record RunnerRolesCheckup(ClusterCheckup cluster, List<RunnerRoles> roles, Locale language)
    implements Checkup {
  @Override
  public String part() {
    return cluster.part() + "." + Runner.KEY;
  }

  @Override
  public List<Diagnosis> look() {
    List<String> lacking = cluster.lacking(ClusterRoles.of(List.of()), roles);
    return lacking.isEmpty()
        ? List.of(Diagnosis.good(part(), Text.of("runner.doctor.roles").in(language)))
        : lacking.stream()
            .map(what ->
                Diagnosis.degraded(part(), what, Text.of("runner.doctor.roles.fix").in(language)))
            .toList();
  }
}
