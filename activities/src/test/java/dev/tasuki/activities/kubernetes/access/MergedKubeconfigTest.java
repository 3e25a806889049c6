package dev.tasuki.activities.kubernetes.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.targets.ClusterAccess;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MergedKubeconfigTest {
  @TempDir Path folder;
  @AutoClose private final RecordingApi api = new RecordingApi();

  private Path write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    return Files.writeString(file, text);
  }

  private Path cluster(String fields, String more) throws IOException {
    return write(
        "cluster.yml",
        """
        clusters: [{ name: c, cluster: { server: "%s", %s } }]
        contexts: [{ name: x, context: { cluster: c, user: u } }]
        current-context: x
        %s
        """
            .formatted(api.url(), fields, more));
  }

  private Path user(String fields) throws IOException {
    return write("users/user.yml", "users: [{ name: u, user: { %s } }]".formatted(fields));
  }

  private static ConfiguredClusters clusters(Path... files) {
    ClusterAccess access =
        ClusterAccess.of(new ClusterAccess.Login.Kubeconfig(List.of(files), Optional.empty()));
    return new ConfiguredClusters(
        new TreeMap<>(Map.of("lab", RecordingApi.cluster("lab", access, Optional.empty()))),
        (_, login) -> {
          throw new AssertionError(login);
        },
        Outbound.UNSET,
        (_, _, _) -> {});
  }

  private static void readANode(Path... files) {
    try (ConfiguredClusters clusters = clusters(files)) {
      clusters.of("lab", Identity.READ).nodes().withName("n1").get();
    }
  }

  @Test
  void aUserComesFromAnotherFileAndItsPathsStartThere() throws IOException {
    write("users/token", "beside-the-user");

    readANode(write("empty.yml", "# Nothing yet.\n"), cluster("", ""), user("tokenFile: token"));

    assertThat(api.requests())
        .extracting(RecordingApi.Request::token)
        .containsExactly("beside-the-user");
  }

  @Test
  void theFirstUserOfANameCountsAlsoWhenItsTokenIsRenewed() throws IOException {
    try (ConfiguredClusters clusters =
        clusters(
            user("token: first"), cluster("", "users: [{ name: u, user: { token: shadowed } }]"))) {
      KubernetesClient client = clusters.of("lab", Identity.READ);
      user("token: renewed");
      api.refuses("first");

      client.nodes().withName("n1").get();

      assertThat(client.getConfiguration().getRequestRetryBackoffLimit()).isZero();
    }
    assertThat(api.requests())
        .extracting(RecordingApi.Request::token)
        .containsExactly("first", "renewed");
  }

  @Test
  void nothingIsSentIfAUserAFileOrTheFirstCurrentContextIsMissing() throws IOException {
    Path cluster = cluster("", "");
    Path user = user("token: first");
    Path current = write("current.yml", "current-context: gone");

    assertThatThrownBy(() -> readANode(cluster)).hasMessageContaining("has no user \"u\"");
    assertThatThrownBy(() -> readANode(folder.resolve("lost.yml"), cluster, user))
        .hasMessageContaining("lost.yml");
    assertThatThrownBy(() -> readANode(current, cluster, user))
        .hasMessageContaining("has no context \"gone\"");
    assertThat(api.requests()).isEmpty();
  }

  @Test
  void aPluginIsGivenTheAuthorityBesideTheFileOfTheCluster() throws IOException {
    Path authority = write("ca.pem", "the authority");
    Path plugin =
        write("users/plugin", "#!/bin/sh\necho \"$KUBERNETES_EXEC_INFO\" >\"$0.json\"; exit 7");
    Files.setPosixFilePermissions(plugin, PosixFilePermissions.fromString("rwx------"));
    String files =
        cluster("certificate-authority: ca.pem", "")
            + ":"
            + user("exec: { command: ./plugin, provideClusterInfo: true }");
    UserKubeconfig kubeconfig =
        new UserKubeconfig(Optional.empty(), Optional.empty(), Map.of("KUBECONFIG", files));

    assertThatThrownBy(kubeconfig::connect).hasMessageContaining("exit code 7");
    assertThat(folder.resolve("users/plugin.json"))
        .content()
        .contains(Base64.getEncoder().encodeToString(Files.readAllBytes(authority)));
  }
}
