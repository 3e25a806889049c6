package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.protocol.policy.RoleSource;
import dev.tasuki.runbook.runner.RunnerRoles;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the chart's trial makes of the values under {@code config}. */
final class TrialValuesIT {
  @TempDir private Path folder;

  private ProgramOutput render(String values) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("values.yaml"),
            "image: { repository: registry.example/tasuki }\n" + values);
    return new HelmChart(folder).template("tasuki", List.of(file));
  }

  private List<JsonNode> objects(String values, String kind) throws IOException {
    return Stream.of(render(values).ofSuccess().split("(?m)^---$", -1))
        .filter(text -> text.contains("\nkind: " + kind + "\n"))
        .map(TrialValuesIT::tree)
        .toList();
  }

  private static JsonNode tree(String yaml) {
    return new KubernetesSerialization().unmarshal(yaml, JsonNode.class);
  }

  private String settings(String values) throws IOException {
    return objects(values, "ConfigMap").getFirst().at("/data/tasuki.yml").asText();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          policy: { may: [{ verbs: [execute], runbooks: [credit] }] } | /policy/may | command.*node-retire.*credit
          policy: { may: [] } | /policy/may | command.*node-retire
          policy: null | /policy/may | command.*node-retire
          policy: { gates: [{ risks: [dangerous], approvers: ["@leads"] }] } | /policy/gates | @leads.*@owner
          policy: { gates: [{ approvers: ["@leads"] }] } | /policy/gates | ^[^,]*@leads[^,]*$
          policy: { alert-is-requester: false } | /policy/alert-is-requester | false
          people: { groups: { "@team": [ben] } } | /people/groups/@team | admin.*ben
          people: { groups: { "@team": { members: [ben] } } } | /people/groups/@team/members | admin.*ben
          alerts: { main: { targets: [other] } } | /alerts/main/targets | here.*other
          alerts: { main: { tokens: ["env:MORE"] } } | /alerts/main/tokens | main.token.*MORE
          systems: { prometheus: { targets: other } } | /systems/prometheus/targets | here.*other
          shipped: [pods] | /shipped | node-retire.*pods
          zone: UTC | /shipped | ^$
          """)
  void aValueTakesAwayNothingThatTheTrialNeeds(String config, String path, String expected)
      throws IOException {
    String values =
        """
        trial: { allow: [node-retire], prometheus: "http://prometheus:9090" }
        config: { %s }
        """
            .formatted(config);

    assertThat(tree(settings(values)).at(path).toString()).containsPattern(expected);
  }

  @Test
  void runnersGetExactlyTheRolesThatPermissionsPrints() throws IOException {
    String values =
        """
        config:
          clusters: { other: {} }
          runners:
            tools:
              job: { namespace: ops, image: "tools@sha256:%s" }
              secrets: { db: "kubernetes:data/db/password", key: "env:KEY" }
              runbooks: [credit]
              targets: [here]
            rails: { job: { namespace: ops, template: deployment/web }, runbooks: [], targets: [here] }
            live:
              pod: { workloads: [{ namespace: shop, workload: deployment/web }, { namespace: db, workload: statefulset/db }] }
              runbooks: []
              targets: [here]
            far: { job: { namespace: far, template: deployment/web }, runbooks: [], targets: [other] }
        """
            .formatted("a".repeat(64));
    // The journal's keys are added in the pod.
    String text = settings(values).replace("journal:\n  folder: data/journal\n", "");
    var read =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("tasuki.yml"), text), new TreeMap<>());
    TasukiConfiguration configuration =
        read.configuration().orElseThrow(() -> new AssertionError(read.text()));
    List<JsonNode> printed = new ArrayList<>();
    for (RunnerRoles roles : RunnerRoles.of(configuration.runners().values(), "here")) {
      printed.add(Json.mapper().valueToTree(roles.readRole("tasuki-runners-read")));
      roles
          .changeRole("tasuki-runners-change")
          .ifPresent(role -> printed.add(Json.mapper().valueToTree(role)));
    }

    assertThat(rules(objects(values, "Role")))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(rules(printed));
    assertThat(objects(values, "RoleBinding")).hasSameSizeAs(printed);
    ClusterSettings here = configuration.clusters().firstEntry().getValue();
    assertThat(here.change()).isPresent();
    assertThat(RoleSource.of(configuration, here)).isEqualTo(RoleSource.TRIAL);
    assertThat(
            tree(settings(values + "trial: { allow: [credit] }"))
                .at("/policy/may/1/runbooks/0")
                .asText())
        .isEqualTo("credit");
  }

  private static List<List<JsonNode>> rules(List<JsonNode> roles) {
    List<List<JsonNode>> all = new ArrayList<>();
    for (JsonNode role : roles) {
      role.path("rules")
          .forEach(rule ->
              all.add(List.of(role.at("/metadata/namespace"), role.at("/metadata/name"), rule)));
    }
    return all;
  }
}
