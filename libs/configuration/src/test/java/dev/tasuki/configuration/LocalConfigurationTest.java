package dev.tasuki.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.configuration.local.LocalRun;
import dev.tasuki.configuration.policy.GateRule;
import dev.tasuki.configuration.runner.RunnerRules;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.configuration.targets.Guarded;
import dev.tasuki.runs.start.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalConfigurationTest {
  private static final String TEAM =
      """
      temporal: { address: "temporal.example.com:7233" }
      accounts:
        prod:
          id: "123456789012"
          regions: [us-east-1]
          access-key-id: env:SERVER_KEY_ID
          secret-access-key: env:SERVER_KEY
          change: { role: "arn:aws:iam::123456789012:role/tasuki-change" }
          targets-per-step: 3
        other: { id: "210987654321", regions: [us-east-1] }
      clusters:
        prod-a: { account: prod, kubeconfig: server.yml, change: { context: changes }, may-change: [secrets] }
        prod-b: { kubeconfig: server.yml }
      people:
        members: { aiko: {}, ben: {} }
        groups: { "@sre": [aiko, ben] }
      policy:
        gates: [{ approvers: ["@sre"], number: 2 }]
      freezes:
        always: { from: 2020-01-01T00:00:00Z, until: 2020-02-01T00:00:00Z }
      runners:
        tools:
          pod: { workloads: [{ namespace: shop, workload: deployment/web }] }
          runbooks: []
          targets: [prod-a]
      """;

  @TempDir Path folder;

  private TasukiConfiguration local() throws IOException {
    Path team = Files.writeString(folder.resolve("team.yml"), TEAM);
    Path generated =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            "temporal: { address: \"127.0.0.1:20001\" }\npeople: { members: { user: {} } }\n");
    LocalRun run =
        new LocalRun(
            "chie",
            Optional.of(team.toString()),
            folder.toString(),
            folder.toString(),
            List.of("restart"),
            List.of("@dba"),
            List.of(
                new LocalRun.Cluster(
                    "prod-a", List.of("/home/chie/.kube/config"), "mine", Optional.empty(), "")),
            Optional.of(
                new LocalRun.AwsAccount(
                    "prod", "123456789012", "ap-northeast-1", Optional.empty())),
            false);
    SortedMap<String, String> environment =
        new TreeMap<>(Map.of("TASUKI_TEMPORAL_ADDRESS", "elsewhere.example.com:7233"));
    Loaded loaded = LocalConfiguration.load(run, generated, environment);
    return loaded.configuration().orElseThrow(() -> new AssertionError(loaded.text()));
  }

  private Loaded server(String text) {
    return ConfigurationReader.read(folder.resolve("tasuki.yml"), text, new TreeMap<>(), _ -> {});
  }

  @Test
  void noCredentialAndNoTemporalOfTheServerIsUsed() throws IOException {
    TasukiConfiguration local = local();
    ClusterAccess own =
        ClusterAccess.of(
            new ClusterAccess.Login.Kubeconfig(
                List.of(Path.of("/home/chie/.kube/config")), Optional.of("mine")));

    assertThat(local.temporal().address()).isEqualTo("127.0.0.1:20001");
    assertThat(local.clusters().values())
        .singleElement()
        .returns(own, ClusterSettings::access)
        .returns(Optional.of(own), ClusterSettings::change)
        .returns(List.of(Guarded.SECRETS), ClusterSettings::mayChange);
    assertThat(local.accounts().values())
        .singleElement()
        .returns(Optional.empty(), Account::accessKeyId)
        .returns(Optional.empty(), Account::change)
        .returns(3, account -> account.limits().targetsPerStep());
  }

  @Test
  void theUserStandsInEveryGroupAndNoRuleOfTheServerApplies() throws IOException {
    TasukiConfiguration local = local();

    assertThat(local.isLocalRun()).isTrue();
    assertThat(local.people().members()).containsOnlyKeys("local:chie");
    assertThat(local.people().groupsOf("local:chie", Instant.EPOCH)).contains("@sre", "@dba");
    assertThat(local.policy().gates()).singleElement().returns(1, GateRule::number);
    assertThat(local.freezes()).isEmpty();
  }

  @Test
  void aDeclaredRunnerTakesTheRunbookButOnlyOnItsTargets() throws IOException {
    RunnerRules tools = RunnerRules.of(local().runners(), "tools");
    tools.checkRunbook("restart");
    assertThatThrownBy(() -> tools.checkTarget(Target.none())).hasMessageContaining("prod-a");
    RunnerRules.of(local().runners(), "local").checkTarget(Target.none());
  }

  @Test
  void noFileGivesAServerTheLocalRunnerOrSuchAUser() {
    TasukiConfiguration server = server(TEAM).configuration().orElseThrow();

    assertThat(server.isLocalRun()).isFalse();
    assertThatThrownBy(() -> RunnerRules.of(server.runners(), "local"))
        .hasMessageContaining("only in \"tasuki run\"");
    assertThat(server("runners: { here: { local: {}, runbooks: [] } }\n").configuration())
        .isEmpty();
    assertThat(server("people: { members: { \"local:chie\": {} } }\n").configuration()).isEmpty();
  }
}
