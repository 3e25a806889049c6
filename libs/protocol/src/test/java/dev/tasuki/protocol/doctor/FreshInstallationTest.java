package dev.tasuki.protocol.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.protocol.policy.AllowAdvice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the doctor expects of the chart's trial, and after {@code tasuki init}. */
final class FreshInstallationTest {
  private static final String ALLOWED =
      "{ verbs: [execute], runbooks: [node-retire], targets: [here], who: ['@team'] }";

  @TempDir private Path folder;

  private TasukiConfiguration configuration(String cluster, String rules) throws IOException {
    return Read.configuration(
        folder,
        """
        temporal: { address: "127.0.0.1:7233", namespace: default, database: temporal.db }
        clusters: { here: { owner: "@team", %s } }
        people: { members: { aiko: {} }, groups: { "@team": [aiko] } }
        policy:
          gates: [{ approvers: ["@owner"] }]
          may: [{ verbs: [command], who: ["@team"] }, %s]
        """
            .formatted(cluster, rules));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "in-cluster: true | false | trial.allow={workload-fixes}",
        "kubeconfig: k | false | tasuki allow workload-fixes",
        "kubeconfig: k, change: { token-file: own } | true | runbooks: [RUNBOOK]"
      })
  void thatNobodyMayExecuteIsAProblemOnlyWithAnIdentityForChanges(
      String cluster, boolean wrong, String advice) throws IOException {
    assertThat(new PolicyCheckup(configuration(cluster, ""), Locale.ENGLISH).look())
        .singleElement()
        .returns(wrong, Diagnosis::wrong)
        .extracting(Diagnosis::line)
        .asString()
        .contains(advice);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "in-cluster: true | false",
        "kubeconfig: k, change: { token-file: secrets/here.change-identity.token } | false",
        "kubeconfig: k, change: { token-file: own } | true"
      })
  void aRunbookThatIsNotAllowedNeedsOnlyItsHarmlessReads(String login, boolean needsAll)
      throws IOException {
    TasukiConfiguration configuration = configuration(login, ALLOWED);
    ClusterSettings cluster = configuration.clusters().firstEntry().getValue();
    Permission.Rbac pods = new Permission.Rbac("", "pods", List.of("list"));
    ClusterRoles all =
        ClusterRoles.split(
            List.of(pods, new Permission.Rbac("", "secrets", List.of("get", "patch"))));
    AllowAdvice advice = new AllowAdvice(configuration);

    assertThat(advice.expected(cluster, "node-retire", all)).isEqualTo(all);
    assertThat(advice.expected(cluster, "other", all))
        .isEqualTo(needsAll ? all : ClusterRoles.split(List.of(pods)));
  }

  @Test
  void theAdvisedValueRepeatsOnlyTheRunbooksOfTheChartsRule() throws IOException {
    String own = ", { verbs: [execute], runbooks: [credit, node-replace], who: [aiko] }";
    AllowAdvice advice = new AllowAdvice(configuration("in-cluster: true", ALLOWED + own));

    assertThat(
            advice.of(List.of("@team"), "gitops-fix", "here", how -> how).orElseThrow().english())
        .endsWith("trial.allow={node-retire,workload-fixes}'");
  }

  @Test
  void withOnlyARunnerThePolicyIsCheckedToo() throws IOException {
    TasukiConfiguration configuration =
        Read.configuration(
            folder,
            """
            runners:
              app:
                ssh: { hosts: [app-1], known-hosts: known_hosts }
                identities: { deploy: { user: deploy, key: env:KEY } }
                runbooks: [restart]
            """);

    assertThat(new PolicyCheckup(configuration, Locale.ENGLISH).look())
        .extracting(Diagnosis::part)
        .containsExactly("policy.may");
  }
}
