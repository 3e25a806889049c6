package dev.tasuki.activities.kubernetes.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.activities.dispatch.NetworkFailures;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.catalogue.kubernetes.node.CordonNode;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.values.error.RunbookError;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnreachableClusterIT {
  private static Throwable readOf(int port) {
    Config config =
        new ConfigBuilder(Config.empty()).withMasterUrl("http://127.0.0.1:" + port).build();
    try (KubernetesClient client = ConfiguredClusters.client(config)) {
      return catchThrowable(() -> client.nodes().withName("n1").get());
    }
  }

  @Test
  void whereNothingListensNothingWasSent() throws IOException {
    Throwable refused = readOf(Ports.free());

    assertThat(new KubernetesFailures().read(refused)).isEmpty();
    assertThat(new NetworkFailures().read(refused)).containsInstanceOf(TargetFailure.Unsent.class);
  }

  @Test
  void whereNobodyAnswersTheOutcomeIsUnknownAfterTheRequestsTime() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      Throwable late = readOf(silent.getLocalPort());

      assertThat(new KubernetesFailures().read(late)).isEmpty();
      assertThat(new NetworkFailures().read(late))
          .containsInstanceOf(TargetFailure.Unanswered.class);
    }
  }

  @Test
  void aCheckupCallsATimeoutATimeoutAndNotAMissingRight(@TempDir Path folder) throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      String url = "https://127.0.0.1:" + silent.getLocalPort();
      ClusterSettings cluster =
          RecordingApi.cluster("busy", RecordingApi.access(folder, url, "t"), Optional.empty());
      try (ConfiguredClusters clusters =
          new ConfiguredClusters(new TreeMap<>(Map.of("busy", cluster)))) {
        ClusterCheckup checkup = ClusterCheckup.brief(cluster, clusters, Locale.ENGLISH);

        Diagnosis found = checkup.look().getFirst();

        assertThat(found.timedOut()).isTrue();
        assertThat(found.line()).contains("timed out").doesNotContain("no connection");
        ClusterRoles cordoning =
            ClusterRoles.of(List.of(CordonNode.CONTRACT.facts(new TreeMap<>())));
        assertThatThrownBy(() -> checkup.lacking(cordoning, List.of()))
            .hasFieldOrPropertyWithValue("error", RunbookError.TARGET_TRANSIENT);
      }
    }
  }
}
