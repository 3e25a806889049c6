package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.kubernetes.FakeKubernetes;
import dev.tasuki.sandbox.kubernetes.Manifests;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a new user sees who diagnoses the cluster of {@code tasuki up}. */
final class FakeClusterDiagnosisIT {
  @TempDir private Path folder;

  @Test
  void aHealthyClusterHasNoCauseUntilItsNodeFailsAndNothingIsUnread() throws IOException {
    try (FakeKubernetes cluster = FakeKubernetes.start(0)) {
      cluster.addNode(Manifests.node("n1", "ap-northeast-1a", "i-1"));
      cluster.addReplicaSet(Manifests.replicaSet("shop", "web", 2));
      cluster.addStatefulSet(Manifests.statefulSet("shop", "orders", 2));
      cluster.addDaemonSet(Manifests.daemonSet("shop", "logs"));
      assertThat(
              Await.until(
                  Duration.ofMinutes(1),
                  () ->
                      cluster.pods().stream()
                              .filter(pod -> pod.at("/status/phase").asText().equals("Running"))
                              .count()
                          == 5))
          .isTrue();
      List<String> diagnose =
          List.of(
              "diagnose",
              "shop",
              "--json",
              "--kubeconfig="
                  + Files.writeString(folder.resolve("kubeconfig"), cluster.kubeconfig("fake")));

      JsonNode healthy = json(Cli.run(diagnose));
      assertThat(healthy.path("causes")).as(healthy.toString()).isEmpty();
      assertThat(healthy.path("unread")).isEmpty();
      assertThat(healthy.at("/finding/en").asText()).doesNotContainIgnoringCase("could not");

      cluster.failNodeAndItsPods("n1");
      JsonNode broken = json(Cli.run(diagnose));
      assertThat(broken.at("/causes/0/kind").asText()).as(broken.toString()).isEqualTo("node-down");
      assertThat(broken.at("/causes/0/object").asText()).isEqualTo("Node/n1");
      assertThat(broken.path("unread")).isEmpty();
    }
  }

  private static JsonNode json(Cli.Said said) {
    assertThat(said.text()).contains("{");
    return Json.read(said.text().substring(said.text().indexOf('{')), JsonNode.class);
  }
}
