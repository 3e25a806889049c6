package dev.tasuki.e2e.install;

import static dev.tasuki.e2e.documents.ShownConfiguration.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.NeedsAControlPlane;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.e2e.documents.ShownConfiguration;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.controlplane.ControlPlane;
import dev.tasuki.sandbox.tools.KubernetesPrograms;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The chart of the archive is installed and upgraded by Helm, as {@code deploy/README.md} says. */
@ExtendWith(NeedsAControlPlane.class)
final class ChartPageIT {
  /** What the page tells users to add to their values. */
  private static final String MORE =
      """
      shipped: [node-replace, release-rollback]
      """;

  @TempDir Path folder;

  @Test
  void anUpgradeAddsTheRightsOfMoreRunbooksAndKeepsTheEarlierOnes() throws IOException {
    KubernetesPrograms programs = OtherPrograms.fetch(ToolsCache::fetchKubernetes);
    List<String> commands = MarkdownPage.of("deploy/README.md").section("Chart").blocks("sh");
    Machine machine = new Machine(Files.createDirectory(folder.resolve("machine")));
    SharedRelease.copyTo(machine.file("/home"));
    ClassArchives.shared().copyTo(machine.classArchives(), "tasuki.jsa");
    machine.program("helm", OtherPrograms.fetch(TestTools::fetchHelm));
    try (ControlPlane cluster = ControlPlane.start(programs, folder.resolve("cluster"))) {
      machine.administer(cluster, programs.kubectl());
      Files.writeString(machine.file("/home/values.yaml"), values(machine).toString());
      machine.handOver();

      machine.type(commands.getFirst());
      assertThat(mayPatch(machine, "nodes")).isEqualTo("yes");
      assertThat(mayPatch(machine, "deployments")).isEqualTo("no");
      assertTheWorkerFindsTheToken(machine);

      machine.type(commands.getLast());
      assertThat(mayPatch(machine, "nodes")).isEqualTo("yes");
      assertThat(mayPatch(machine, "deployments")).isEqualTo("yes");
      assertThat(mayPatch(machine, "clusterroles")).isEqualTo("no");
    }
  }

  @Test
  void valuesWithoutAJournalOrAHistoryKeyInstallOnlyAfterSetup() throws IOException {
    Path values =
        Files.writeString(
            folder.resolve("values.yaml"),
            """
            image: { repository: registry.example/tasuki }
            config:
              temporal: { address: "temporal.example.com:7233" }
              keys:
                signing: { id: s, key: "file:/run/secrets/tasuki-signing/starter.key" }
                verifying: [{ id: s, public: "MCowBQYDK2VwAyEA/Y9tMMW4UG/VeBpYcSWmIZKC6p5urzHRvtyYUP4Jm0I=" }]
            """);
    assertThat(rendered(values).text()).contains("lacks journal and", "tasuki setup --values");
    assertThat(rendered(values, "--is-upgrade").ofSuccess()).doesNotContain("tasuki-journal");

    Cli.Said said = Cli.run(List.of("setup", "--values", values.toString()));

    assertThat(said.text())
        .contains("secret generic tasuki-history", "secret generic tasuki-journal")
        .doesNotContain("tasuki-signing");
    assertThat(rendered(values).ofSuccess())
        .contains("claimName: tasuki-journal", "folder: /var/lib/tasuki/journal", "required-from")
        .contains("mountPath: /run/secrets/tasuki-history,", "secretName: tasuki-journal");
    assertThat(rendered(values, "--set=payloads.claim=own").text()).contains("set journal.claim");
  }

  private static ProgramOutput rendered(Path values, String... options) {
    List<String> command =
        new ArrayList<>(
            List.of(
                OtherPrograms.fetch(TestTools::fetchHelm).toString(),
                "template",
                "tasuki",
                MarkdownPage.CHECKOUT.resolve("deploy/chart/tasuki").toString(),
                "--values=" + values));
    command.addAll(List.of(options));
    return ProgramOutput.of(command);
  }

  @Test
  void aParentChartTakesTheValuesOfThePage() throws IOException {
    Files.createSymbolicLink(
        Files.createDirectory(folder.resolve("charts")).resolve("tasuki"),
        MarkdownPage.CHECKOUT.resolve("deploy/chart/tasuki"));
    Files.writeString(
        folder.resolve("Chart.yaml"),
        """
        apiVersion: v2
        name: platform
        version: 1.0.0
        dependencies: [{ name: tasuki, version: "*", condition: tasuki.enabled }]
        """);
    Files.writeString(folder.resolve("values.yaml"), ShownConfiguration.PARENT_CHART_VALUES.text());
    String helm = OtherPrograms.fetch(TestTools::fetchHelm).toString();

    assertThat(
            ProgramOutput.of(List.of(helm, "template", "platform", folder.toString())).ofSuccess())
        .contains("secretName: alert-token", "runAsNonRoot: true")
        .doesNotContain("runAsUser");
  }

  @Test
  void theTrialMountsThePlugInsAndTheSecretThatTheManualNames() throws IOException {
    assertThat(trial(ShownConfiguration.PLUGIN_VALUES.text()))
        .contains("folder: /etc/tasuki/plugins", "mountPath: /etc/tasuki/plugins,")
        .contains("token: file:/run/secrets/flags/token", "mountPath: /run/secrets/flags,");
  }

  @Test
  void theTrialCreatesTheRolesOfTheManualsRunner() throws IOException {
    assertThat(trial(ShownConfiguration.TRIAL_RUNNER_VALUES.text()))
        .contains("name: tasuki-runners-change", "- pods/exec", "mountPath: /run/secrets/changes")
        .doesNotContainPattern("name: tasuki-(read|change)\\s");
  }

  private String trial(String values) throws IOException {
    Path file = Files.writeString(folder.resolve("values.yaml"), values);
    return rendered(file, "--set=image.repository=registry.example/tasuki").ofSuccess();
  }

  private static ObjectNode values(Machine machine) throws IOException {
    ObjectNode values =
        yaml(Files.readString(machine.file("/home/deploy/chart/tasuki/examples/small.yaml")));
    values
        .withObject("/config")
        .setAll(ShownConfiguration.HELM_VALUES.tree().withObject("/config"));
    values.withObject("/config").setAll(yaml(MORE));
    return values;
  }

  private static void assertTheWorkerFindsTheToken(Machine machine) {
    String file =
        ShownConfiguration.HELM_VALUES
            .tree()
            .at("/config/clusters/here/change/token-file")
            .asText();
    JsonNode deployments =
        Json.read(
            machine.type("kubectl --namespace tasuki get deployments --output json"),
            JsonNode.class);
    assertThat(deployments.findValuesAsText("mountPath"))
        .as("mounted in the worker, and not in the starter")
        .containsOnlyOnce(file.substring(0, file.lastIndexOf("/token")));
    machine.type(
        "kubectl --namespace tasuki wait secret/tasuki-changes --for=jsonpath='{.data.token}'");
  }

  private static String mayPatch(Machine machine, String resource) {
    String account = "system:serviceaccount:tasuki:tasuki-changes";
    return machine
        .attempt(
            "kubectl auth can-i patch %s --all-namespaces --as=%s".formatted(resource, account))
        .text()
        .strip()
        .lines()
        .toList()
        .getLast();
  }
}
