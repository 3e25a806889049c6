package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.dispatch.NetworkFailures;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.access.EksTokens;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterAccess.Authority;
import dev.tasuki.configuration.targets.ClusterAccess.Login;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.sandbox.controlplane.ApiAccess;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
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
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.empty());
    try (ConfiguredClusters clusters =
        new ConfiguredClusters(
            new TreeMap<>(Map.of("real", cluster)),
            (_, _) -> new EksTokens.Token(reader.token(), Instant.MAX))) {
      assertThat(clusters.of("real", Identity.READ).nodes().list().getItems()).isNotNull();
    }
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
        .satisfies(
            thrown ->
                assertThat(new NetworkFailures().read(thrown))
                    .get()
                    .isInstanceOfSatisfying(
                        TargetFailure.Unsent.class,
                        unsent -> assertThat(unsent.message()).contains("is not trusted")));
  }
}
