package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.dispatch.NetworkFailures;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.access.EksTokens;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.tests.plugin.ContextUser;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterAccess.Authority;
import dev.tasuki.configuration.targets.ClusterAccess.Login;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.controlplane.ApiAccess;
import dev.tasuki.sandbox.controlplane.ControlPlane;
import dev.tasuki.sandbox.controlplane.Logins;
import dev.tasuki.sdk.Context;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ways to a real API server that ask for its certificate. */
class WaysToAClusterIT {
  private static ApiAccess reader;

  @TempDir Path folder;

  @BeforeAll
  static void make() {
    reader =
        SharedControlPlane.running()
            .identity("ways", List.of(new Permission.Rbac("", "nodes", List.of("list"))));
  }

  private static Optional<Authority> authority(String pem) {
    return Optional.of(
        new Authority.Inline(
            Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8))));
  }

  /** Lists nodes by that way; who is on EKS has the reader's token. */
  private static void list(ClusterAccess access) {
    ClusterSettings cluster =
        new ClusterSettings(
            "real",
            "test",
            "",
            "",
            "",
            access,
            Optional.of(access),
            Optional.empty(),
            List.of(),
            Optional.empty());
    try (ConfiguredClusters clusters =
        new ConfiguredClusters(
            new TreeMap<>(Map.of("real", cluster)),
            (_, _) -> new EksTokens.Token(reader.token(), Instant.MAX))) {
      assertThat(clusters.of("real", Identity.READ).nodes().list().getItems()).isNotNull();
      assertThat(
              ContextUser.run(
                  clusters,
                  SdkCalls.NONE,
                  RealAttempt.ungated(),
                  (context, _) -> listInAnAction(context.kubernetes())))
          .contains("[secret]")
          .doesNotContain(reader.token());
    }
  }

  /** Lists nodes with the JDK's client and with fabric8, and returns the kubeconfig. */
  private static String listInAnAction(Context.Kubernetes cluster) throws Exception {
    assertThat(
            cluster
                .send(HttpRequest.newBuilder(cluster.server().resolve("/api/v1/nodes")))
                .get("kind")
                .asString())
        .isEqualTo("NodeList");
    try (KubernetesClient own =
        new KubernetesClientBuilder()
            .withConfig(Config.fromKubeconfig(cluster.kubeconfig()))
            .build()) {
      assertThat(own.nodes().list().getKind()).isEqualTo("NodeList");
    }
    return cluster.kubeconfig();
  }

  private static ClusterAccess onEks(Optional<Authority> authority, Optional<String> proxy) {
    return new ClusterAccess(
        new Login.Eks("shop", "eu-west-1", Optional.empty()),
        Optional.empty(),
        Optional.of(reader.url()),
        authority,
        proxy);
  }

  @Test
  void byAnEndpointItsAuthorityAndATokenThatIsMade() {
    list(onEks(authority(reader.certificateAuthority()), Optional.empty()));
  }

  @Test
  void byATokenAndAnAuthorityInFilesInThePlaceOfAKubeconfigs() throws IOException {
    Path kubeconfig =
        Files.writeString(
            folder.resolve("kubeconfig"),
            new ApiAccess("https://127.0.0.1:1", "", "x").kubeconfig("c"));
    Path token = Files.writeString(folder.resolve("token"), reader.token() + "\n");
    Path authority = Files.writeString(folder.resolve("ca.pem"), reader.certificateAuthority());
    list(
        new ClusterAccess(
            new Login.Kubeconfig(List.of(kubeconfig), Optional.empty()),
            Optional.of(token),
            Optional.of(reader.url()),
            Optional.of(new Authority.InFile(authority)),
            Optional.empty()));
  }

  @Test
  void byAProxyThatSeesOnlyWhereItGoes() throws IOException {
    try (ConnectProxy proxy = new ConnectProxy()) {
      list(onEks(authority(reader.certificateAuthority()), Optional.of(proxy.url())));

      assertThat(proxy.asked())
          .isNotEmpty()
          .allMatch(
              line -> line.startsWith("CONNECT " + URI.create(reader.url()).getAuthority() + " "));
    }
  }

  @Test
  void aServerWhoseCertificateNobodyKnownSignedGetsNoToken() {
    assertThatThrownBy(() -> list(onEks(Optional.empty(), Optional.empty())))
        .satisfies(thrown ->
            assertThat(new NetworkFailures().read(thrown))
                .get()
                .isInstanceOfSatisfying(
                    TargetFailure.Unsent.class,
                    unsent -> assertThat(unsent.message()).contains("is not trusted")));
  }

  @Test
  void anOwnActionChangesOnlyInApplyAndTheAuditLogHasItsRequest() throws IOException {
    ControlPlane plane = SharedControlPlane.running();
    Logins logins =
        plane.logins(
            "own-action",
            List.of(new Permission.Rbac("", "configmaps", List.of("list", "create"))));
    Files.writeString(folder.resolve("kubeconfig"), logins.kubeconfig("real"));
    Path file =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            "clusters: { real: { kubeconfig: kubeconfig, context: real, change: { context: real-changes } } }");
    RealAttempt attempt = RealAttempt.ungated();
    List<Integer> statuses = new ArrayList<>();

    try (ConfiguredClusters clusters =
            new ConfiguredClusters(
                ConfigurationReader.read(file, new TreeMap<>())
                    .configuration()
                    .orElseThrow()
                    .clusters());
        ConnectProxy other = new ConnectProxy()) {
      ContextUser.run(
          clusters,
          SdkCalls.NONE,
          attempt,
          (context, _) -> {
            Context.Kubernetes cluster = context.kubernetes();
            URI maps = cluster.server().resolve("/api/v1/namespaces/default/configmaps");
            HttpRequest create =
                HttpRequest.newBuilder(maps)
                    .header("Content-Type", "application/json")
                    .POST(
                        HttpRequest.BodyPublishers.ofString(
                            "{\"metadata\": {\"generateName\": \"own-\"}}"))
                    .build();
            statuses.add(
                cluster.http().send(create, HttpResponse.BodyHandlers.discarding()).statusCode());
            assertThatThrownBy(() -> cluster.send(HttpRequest.newBuilder(URI.create(other.url()))))
                .hasMessageContaining("only to the API server");
            return cluster.send(HttpRequest.newBuilder(maps)).get("kind").asString();
          });
    }

    assertThat(statuses).containsExactly(403, 201);
    assertThat(attempt.auditIds()).hasSize(1);
    assertThat(
            Await.until(
                Duration.ofMinutes(1),
                () ->
                    plane.changes().stream()
                        .anyMatch(event -> attempt.auditIds().contains(event.id()))))
        .isTrue();
  }
}
