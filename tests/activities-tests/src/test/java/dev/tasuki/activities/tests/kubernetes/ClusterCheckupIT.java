package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.kubernetes.access.ClusterCheckup;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.catalogue.Permission.Rbac;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterAccess.Login;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.sandbox.controlplane.ApiAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the doctor says of identities of a real API server. */
class ClusterCheckupIT {
  private static final String RUNBOOK = "node-replace";
  private static final String RBAC = "rbac.authorization.k8s.io";

  @TempDir Path folder;

  private final SortedMap<String, ClusterRoles> roles = new TreeMap<>(Map.of(RUNBOOK, needed()));

  private static ClusterRoles needed() {
    return ClusterRoles.of(
        Library.load(List.of(), StandardCatalogue.get()).find(RUNBOOK).orElseThrow().calls());
  }

  private List<Diagnosis> look(ApiAccess reads, ApiAccess changes) throws IOException {
    ClusterSettings cluster =
        new ClusterSettings(
            "real",
            "test",
            "",
            "",
            "",
            by(reads),
            Optional.of(by(changes)),
            Optional.empty(),
            List.of(),
            Optional.empty());
    try (ConfiguredClusters clusters =
        new ConfiguredClusters(new TreeMap<>(Map.of("real", cluster)))) {
      return new ClusterCheckup(cluster, clusters, () -> roles, Locale.ENGLISH).look();
    }
  }

  private ClusterAccess by(ApiAccess identity) throws IOException {
    Path file = Files.createTempFile(folder, "kubeconfig", "");
    return ClusterAccess.of(
        new Login.Kubeconfig(
            List.of(Files.writeString(file, identity.kubeconfig("c"))), Optional.empty()));
  }

  private static ApiAccess identity(String name, List<Rbac> rights) {
    return SharedControlPlane.running().identity(name, rights);
  }

  @Test
  void withTheLeastRolesOfARunbookAllIsWell() throws IOException {
    List<Diagnosis> found =
        look(identity("least", needed().read()), identity("least-changes", needed().change()));
    assertThat(found).noneMatch(Diagnosis::wrong);
    assertThat(found.stream().map(Diagnosis::line))
        .containsExactly(
            "clusters.real: is read as \"system:serviceaccount:identities:least\", who has every"
                + " right that the runbooks need",
            "clusters.real.change: is changed as"
                + " \"system:serviceaccount:identities:least-changes\", who has every right that"
                + " the runbooks need");
  }

  @Test
  void oneRunbookThatLacksARightIsWrongThoughAnotherHasAllOfItsOwn() throws IOException {
    Rbac leases = new Rbac("coordination.k8s.io", "leases", List.of("deletecollection"));
    roles.put("lease-reset", new ClusterRoles(needed().read(), List.of(leases)));

    List<Diagnosis> found =
        look(identity("partly", needed().read()), identity("partly-changes", needed().change()));

    assertThat(found)
        .filteredOn(Diagnosis::wrong)
        .singleElement()
        .extracting(Diagnosis::line)
        .asString()
        .startsWith("clusters.real.change: ")
        .contains("1 of 2 runbooks, such as lease-reset (lacks \"deletecollection leases");
  }

  @Test
  void whoLacksARightAndWhoMayGiveHimselfEveryOneIsTold() throws IOException {
    ApiAccess weak = identity("weak", List.of(new Rbac("", "pods", List.of("list"))));
    ApiAccess strong =
        identity(
            "strong",
            List.of(
                new Rbac(RBAC, "clusterroles", List.of("escalate", "bind")),
                new Rbac("", "serviceaccounts", List.of("impersonate"))));
    List<String> wrong =
        look(weak, strong).stream().filter(Diagnosis::wrong).map(Diagnosis::line).toList();
    assertThat(wrong)
        .anyMatch(
            line ->
                line.startsWith("clusters.real: ")
                    && line.contains(
                        "lacks rights for 1 of 1 runbooks, such as node-replace (lacks"))
        .anyMatch(
            line ->
                line.startsWith("clusters.real.change: ")
                    && line.contains(
                        "escalate clusterroles, bind clusterroles, impersonate serviceaccounts"));
  }
}
