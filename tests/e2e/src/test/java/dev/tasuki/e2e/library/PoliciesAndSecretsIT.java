package dev.tasuki.e2e.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.SecretSearch;
import dev.tasuki.e2e.containers.NeedsContainers;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.containers.ImageRegistry;
import dev.tasuki.sandbox.scenario.ScenarioSandbox;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Scenarios on real nodes that need kube-router or the External Secrets Operator, and so are not
 * shipped.
 */
@OnlyInLongSuite
@ExtendWith(NeedsContainers.class)
@Tag(LongSuite.POLICIES)
final class PoliciesAndSecretsIT {
  @TempDir private static Path folder;
  @AutoClose private static ScenarioSandbox scenarios;
  private static ContainerCluster cluster;

  @BeforeAll
  static void start() throws IOException {
    Path router =
        TestTools.fetchController(NeedsContainers.TOOLS, "kube-router").resolve("bin/kube-router");
    scenarios = new ScenarioSandbox(NeedsContainers.sandboxOptions(folder), false);
    cluster = ContainerCluster.of(scenarios.sandbox().kubernetes());
    cluster
        .kubectl()
        .get("", "nodes")
        .path("items")
        .forEach(node -> cluster.node(node.at("/metadata/name").asText()).enforcePolicies(router));
    String image = ImageRegistry.ADDRESS + "/app@" + cluster.registry().digest("app:v1");
    scenarios.adjust(settings -> {
      settings.withObject("/pods/images/netcheck").put("image", image).put("debug", true);
      return settings;
    });
  }

  @Test
  void aConnectionFailsBeforeThePolicyIsDeletedAndWorksAfter() throws IOException {
    assertThat(ScenariosIT.assertFixed(scenarios, "blocked-traffic").progress().now())
        .contains("could not connect to api:80 before");
  }

  @Test
  void aQuarantineIsProvedWithoutAResponder() throws IOException {
    assertThat(ScenariosIT.assertFixed(scenarios, "proved-quarantine").progress().now())
        .contains("connections that worked before fail now");
  }

  @Test
  void theOperatorSyncsAValueThatThePodsGetAndNoHistoryHas() throws Exception {
    Path operator = TestTools.fetchController(NeedsContainers.TOOLS, "external-secrets");
    cluster.kubectl().run("create", "--filename=" + operator.resolve("crds"));
    cluster.kubectl().run("wait", "crd", "--all", "--for=condition=Established");
    Path kubeconfig =
        Files.writeString(folder.resolve("operator.yml"), cluster.admin().kubeconfig("real"));
    try (ChildProcess _ =
        ChildProcess.start(
            new ChildProcess.Launch(
                "external-secrets",
                List.of(operator.resolve("bin/external-secrets").toString(), "--metrics-addr=0"),
                new TreeMap<>(Map.of("KUBECONFIG", kubeconfig.toString())),
                folder.resolve("operator.log")))) {
      RunView run = ScenariosIT.assertFixed(scenarios, "external-secret");

      assertThat(
              cluster
                  .kubectl()
                  .run(
                      "exec",
                      "--namespace=" + run.start().parameters().get("namespace"),
                      "deployment/api",
                      "--",
                      "env"))
          .contains("KEY=known-to-nobody");
      assertThat(String.join(" ", SecretSearch.places(scenarios.sandbox()).values()))
          .contains("fingerprint")
          .doesNotContain(
              "known-to-",
              Base64.getEncoder().encodeToString("known-to-".getBytes(StandardCharsets.UTF_8)));
    }
  }
}
