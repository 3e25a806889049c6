package dev.tasuki.sandbox.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.tools.KubernetesPrograms;
import dev.tasuki.sandbox.tools.NeededTool;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a user of the sandbox does with the real kubectl. */
class KubectlOnFakeIT {
  private static final NeededTool<KubernetesPrograms> PROGRAMS =
      NeededTool.fetch("kubectl", ToolsCache::fetchKubernetes);
  private static final String STATUS = "rollout status deploy/api --timeout=60s";
  private static final String CART =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: cart }
      spec:
        selector: { matchLabels: { app: cart } }
        template:
          metadata: { labels: { app: cart } }
          spec:
            containers:
              - { name: cart, image: "cart:1" }
      """;

  @TempDir private Path folder;
  private final FakeKubernetes cluster = FakeKubernetes.start(0);

  @BeforeEach
  void aNodeAndADeployment() throws IOException {
    cluster.addNode(Manifests.node("n1", "ap-northeast-1a", "i-1"));
    cluster.addDeployment(Manifests.deployment("shop", "api", 2));
    Files.writeString(folder.resolve("kubeconfig"), cluster.kubeconfig("fake"));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aDeploymentScalesAndRollsOutAndBack() throws Exception {
    kubectl("scale deploy/api --replicas=1");
    kubectl("set image deploy/api api=api:2");
    assertThat(kubectl(STATUS)).contains("successfully rolled out");
    assertThat(images()).containsExactly("api:2");

    kubectl("rollout undo deploy/api");
    kubectl(STATUS);
    assertThat(images()).containsExactly("registry.example/api:1");
    assertThat(kubectl("rollout history deploy/api"))
        .containsPattern("CAUSE\\s+2 +<none>\\s+3 +<none>\\s*$");
    assertThat(kubectl("get rs --no-headers").lines()).hasSize(2);

    kubectl("rollout restart deploy/api");
    kubectl("scale deploy/api --current-replicas=1 --replicas=3");
    kubectl(STATUS);
    assertThat(kubectl("get deploy")).containsPattern("api +3/3 +3 +3 ");
    assertThat(kubectl("describe deploy api"))
        .contains("3 desired | 3 updated | 3 total | 3 available", "revision: 4");
  }

  @Test
  void oldPodsStayWhileNoNewOneBecomesReady() throws Exception {
    kubectl(STATUS);
    kubectl("cordon n1");
    kubectl("set image deploy/api api=api:2");

    assertThat(refused("rollout status deploy/api --timeout=1s")).contains("1 out of 2 new");
    assertThat(images())
        .containsExactlyInAnyOrder("registry.example/api:1", "registry.example/api:1", "api:2");
  }

  @Test
  void aManifestIsAppliedChangedAndDeletedWithItsPods() throws Exception {
    assertThat(kubectl(apply(CART))).isEqualTo("deployment.apps/cart created\n");
    assertThat(kubectl(apply(CART))).isEqualTo("deployment.apps/cart unchanged\n");
    assertThat(kubectl(apply(CART.replace("cart:1", "cart:2"))))
        .isEqualTo("deployment.apps/cart configured\n");
    kubectl("rollout status deploy/cart --timeout=60s");
    assertThat(images()).contains("cart:2").doesNotContain("cart:1");

    kubectl("delete deploy cart api");
    assertThat(Await.until(Duration.ofSeconds(30), () -> cluster.pods().isEmpty())).isTrue();
  }

  @Test
  void whatAnApiServerRefusesIsRefusedAndChangesNothing() throws Exception {
    assertThat(refused(apply(CART.replace("image:", "imgae:")))).contains("unknown field", "imgae");
    assertThat(refused(apply(CART.replace("labels: { app: cart", "labels: { app: other"))))
        .contains("`selector` does not match template `labels`");
    assertThat(refused(apply(CART.replace("name: cart }", "name: api }"))))
        .contains("field is immutable");
    assertThat(refused("patch deploy api -p {\"spec\":{\"replicas\":-1}}"))
        .contains("must be greater than or equal to 0");
    assertThat(refused("patch deploy api -p {\"metadata\":{\"annotations\":{\"on\":true}}}"))
        .contains("must map names to strings");
    assertThat(refused(apply(CART) + " -n nowhere")).contains("\"nowhere\" not found");
    kubectl("delete deploy api --dry-run=server");

    assertThat(cluster.effects().effects()).isEmpty();
    assertThat(images()).hasSize(2);
  }

  private List<String> images() {
    return cluster.pods().stream()
        .filter(pod -> !Fields.terminating(pod))
        .map(pod -> pod.at("/spec/containers/0/image").asText())
        .toList();
  }

  private String apply(String manifest) throws IOException {
    Files.writeString(folder.resolve("manifest.yaml"), manifest);
    return "apply -f manifest.yaml";
  }

  private String kubectl(String arguments) throws IOException, InterruptedException {
    return run(arguments, 0);
  }

  private String refused(String arguments) throws IOException, InterruptedException {
    return run(arguments, 1);
  }

  private String run(String arguments, int code) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(PROGRAMS.get().kubectl().toString()));
    command.addAll(
        List.of(("--kubeconfig=kubeconfig --cache-dir=cache -n shop " + arguments).split(" ")));
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s: %s", arguments, said).isEqualTo(code);
    return said;
  }
}
