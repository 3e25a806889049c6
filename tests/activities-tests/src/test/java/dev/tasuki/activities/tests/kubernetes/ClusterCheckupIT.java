package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.kubernetes.access.ClusterCheckup;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.access.RunnerRolesCheckup;
import dev.tasuki.catalogue.Permission.Rbac;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterAccess.Login;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.policy.RoleSource;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.runner.RunnerRoles;
import dev.tasuki.sandbox.controlplane.ApiAccess;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the doctor says of identities of a real API server. */
class ClusterCheckupIT {
  private static final String RUNBOOK = "node-replace";
  private static final String RBAC = "rbac.authorization.k8s.io";

  @TempDir Path folder;
  private RoleSource source = RoleSource.OPERATOR;

  private final SortedMap<String, ClusterRoles> roles = new TreeMap<>(Map.of(RUNBOOK, needed()));

  private static ClusterRoles needed() {
    return ClusterRoles.of(
        Library.load(List.of(), StandardCatalogue.get()).find(RUNBOOK).orElseThrow().calls());
  }

  private List<Diagnosis> look(ApiAccess reads, ApiAccess changes) {
    return look(reads, changes, checkup -> checkup);
  }

  private List<Diagnosis> look(
      ApiAccess reads, ApiAccess changes, Function<ClusterCheckup, Checkup> which) {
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
      return which
          .apply(new ClusterCheckup(cluster, clusters, () -> roles, source, Locale.ENGLISH))
          .look();
    }
  }

  private ClusterAccess by(ApiAccess identity) {
    try {
      Path file = Files.createTempFile(folder, "kubeconfig", "");
      return ClusterAccess.of(
          new Login.Kubeconfig(
              List.of(Files.writeString(file, identity.kubeconfig("c"))), Optional.empty()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ApiAccess identity(String name, List<Rbac> rights) {
    return SharedControlPlane.running().identity(name, rights);
  }

  @Test
  void theRolesOfARunnerAreLookedForInItsNamespace() {
    RunnerRoles wanted =
        new RunnerRoles(
            "default",
            ClusterRoles.split(List.of(new Rbac("", "pods/exec", List.of("create")))),
            List.of("db"));
    Function<ClusterCheckup, Checkup> ofRunners =
        cluster -> new RunnerRolesCheckup(cluster, List.of(wanted), Locale.ENGLISH);
    ApiAccess reads = identity("runner-read", List.of());
    ApiAccess changes = identity("runner-change", List.of());
    assertThat(look(reads, changes, ofRunners).toString())
        .contains("get secrets/db -n default", "create pods/exec -n default");

    bind("runner-read", wanted.readRole("runner-read"));
    bind("runner-change", wanted.changeRole("runner-change").orElseThrow());

    assertThat(
            Await.until(
                Duration.ofMinutes(1),
                () -> look(reads, changes, ofRunners).stream().noneMatch(Diagnosis::wrong)))
        .isTrue();
  }

  private static void bind(String name, Map<String, Object> role) {
    try (KubernetesClient admin =
        new KubernetesClientBuilder()
            .withConfig(
                Config.fromKubeconfig(SharedControlPlane.running().admin().kubeconfig("real")))
            .build()) {
      admin.resource(Json.write(role)).create();
      admin
          .resource(
              """
              apiVersion: rbac.authorization.k8s.io/v1
              kind: RoleBinding
              metadata: { name: %1$s, namespace: default }
              roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: %1$s }
              subjects: [{ kind: ServiceAccount, name: %1$s, namespace: identities }]
              """
                  .formatted(name))
          .create();
    }
  }

  @Test
  void withTheLeastRolesOfARunbookAllIsWell() {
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
  void oneRunbookThatLacksARightIsWrongThoughAnotherHasAllOfItsOwn() {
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
  void afterInitAnAdministratorMayReadButNotChangeAndTheAdviceIsAllow() {
    source = RoleSource.ALLOW;
    ApiAccess admin = SharedControlPlane.running().admin();

    assertThat(look(admin, identity("unallowed", List.of())))
        .filteredOn(Diagnosis::wrong)
        .map(Diagnosis::line)
        .singleElement()
        .asString()
        .contains("tasuki allow RUNBOOK --cluster real")
        .doesNotContain("kubectl apply");
    assertThat(look(admin, admin))
        .filteredOn(Diagnosis::wrong)
        .map(Diagnosis::part)
        .containsExactly("clusters.real.change");
  }

  @Test
  void whoLacksARightAndWhoMayGiveHimselfEveryOneIsTold() {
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
        .anyMatch(line ->
            line.startsWith("clusters.real: ")
                && line.contains("lacks rights for 1 of 1 runbooks, such as node-replace (lacks"))
        .anyMatch(line ->
            line.startsWith("clusters.real.change: ")
                && line.contains(
                    "escalate clusterroles, bind clusterroles, impersonate serviceaccounts"));
  }
}
