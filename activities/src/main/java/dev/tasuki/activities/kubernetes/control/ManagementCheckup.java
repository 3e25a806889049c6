package dev.tasuki.activities.kubernetes.control;

import com.google.common.collect.Maps;
import dev.tasuki.activities.kubernetes.access.ClusterCheckup;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.read.ApiPaths;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Checks that a cluster's Applications can be found and changed in its management cluster. */
public record ManagementCheckup(
    ClusterSettings cluster,
    ClusterSettings management,
    KubernetesClients clients,
    Supplier<SortedMap<String, ClusterRoles>> roles,
    Locale language)
    implements Checkup {
  @Override
  public String part() {
    return "clusters." + cluster.name() + ".argocd";
  }

  @Override
  public List<Diagnosis> look() {
    ClusterRoles needed =
        ClusterRoles.split(
            roles.get().values().stream()
                .map(ClusterRoles::ofManagement)
                .flatMap(one -> Stream.concat(one.read().stream(), one.change().stream()))
                .toList());
    if (needed.read().isEmpty()) {
      return List.of(Diagnosis.leftOut(part(), Text.of("checkup.argocd.unused").in(language)));
    }
    List<String> lacking =
        ClusterCheckup.brief(management, clients, language).lacking(needed, List.of());
    if (!lacking.isEmpty()) {
      return degraded(
          Text.of("checkup.argocd.lacking", management.name(), String.join("; ", lacking)),
          Text.of("checkup.argocd.lacking.fix", management.name()));
    }
    KubernetesClient client = clients.of(management.name(), Identity.READ);
    if (ApiPaths.served(client, "argoproj.io/v1alpha1", Controller.APPLICATION).isEmpty()) {
      return degraded(
          Text.of("checkup.argocd.absent", management.name()),
          Text.of("checkup.argocd.absent.fix", cluster.name()));
    }
    int found =
        new ApplicationSearch(clients, cluster.name())
            .managed(
                new ObjectReads.Wanted(
                    cluster.argoCd().namespace(), "", "", ApplicationSearch.MOST))
            .size();
    if (found == 0) {
      return degraded(
          Text.of(
              "checkup.argocd.none",
              management.name(),
              cluster.argoCd().namespace(),
              cluster.name()),
          Text.of("checkup.argocd.none.fix", cluster.name()));
    }
    if (cluster.change().isPresent()
        && management.change().isEmpty()
        && !needed.change().isEmpty()) {
      return degraded(
          Text.of("checkup.argocd.read-only", management.name()),
          Text.of("checkup.argocd.read-only.fix", management.name()));
    }
    return List.of(
        Diagnosis.good(
            part(),
            Text.of("checkup.argocd.found", management.name(), found, cluster.name())
                .in(language)));
  }

  /**
   * What the runbooks need of a cluster. A management cluster that has no owner, or whose pods
   * Tasuki may not see, is no target of runs, and needs only the rights for Argo CD.
   */
  public static SortedMap<String, ClusterRoles> neededOf(
      ClusterSettings cluster,
      Collection<ClusterSettings> all,
      KubernetesClients clients,
      SortedMap<String, ClusterRoles> roles) {
    boolean manages =
        all.stream().anyMatch(one -> one.argoCd().management().equals(Optional.of(cluster.name())));
    if (!manages
        || (!cluster.owner().isEmpty()
            && ClusterCheckup.seesPods(clients.of(cluster.name(), Identity.READ)))) {
      return roles;
    }
    return new TreeMap<>(Maps.transformValues(roles, ClusterRoles::ofManagement));
  }

  private List<Diagnosis> degraded(Text why, Text fix) {
    return List.of(Diagnosis.degraded(part(), why.in(language), fix.in(language)));
  }
}
