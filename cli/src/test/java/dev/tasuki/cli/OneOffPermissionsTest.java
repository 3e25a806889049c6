package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OneOffPermissionsTest {
  private static final String SETTINGS =
      """
      accounts:
        shop:
          id: "123456789012"
          regions: [eu-west-1]
          owner: "@sre"
          read: { role: "arn:aws:iam::123456789012:role/tasuki-read" }
          change: { role: "arn:aws:iam::123456789012:role/tasuki-change" }
      clusters:
        a: { kubeconfig: kubeconfig, account: shop, owner: "@sre" }
        b: { kubeconfig: kubeconfig, account: shop, owner: "@sre" }
        c: { kubeconfig: kubeconfig, account: shop, owner: "@sre" }
      people:
        members: { hanako: {}, taro: {} }
        groups: { "@sre": [hanako, taro] }
      runners:
        tools:
          job:
            namespace: ops
            image: tools@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
          identities: { fix: { service-account: fix } }
          secrets:
            allowed: kubernetes:ops/allowed/token
            withheld: kubernetes:ops/withheld/token
          runbooks: [node-replace]
          targets: [a, b]
      policy:
        gates: [{ approvers: ["@sre"] }]
        one-off:
          - who: ["@sre"]
            targets: [a, shop]
            actions: [kubernetes.scale]
            operations: [autoscaling SuspendProcesses, rds Reboot*]
            runners: { tools: { secrets: [allowed] } }
            approvers: ["@sre"]
          - who: ["@sre"]
            targets: [b]
            actions: [kubernetes.get, kubernetes.patch]
            approvers: ["@sre"]
      """;

  @TempDir Path folder;

  private CommandRun run(String options) throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), SETTINGS);
    return CommandRun.of(
        Map.of(), ("permissions --config " + file + " --one-off " + options).split(" "));
  }

  private String printed(String options) throws IOException {
    CommandRun run = run(options);
    assertThat(run.code).as(run.err).isZero();
    return run.out;
  }

  @Test
  void theRolesHaveTheirOwnNamesAndOnlyWhatTheTargetsRulesAllow() throws IOException {
    assertThat(printed("a --format rbac"))
        .contains("tasuki-for-one-off-a-change", "deployments/scale", "pods/exec", "allowed")
        .doesNotContain("withheld", "configmaps", "nodes", "*");
    assertThat(printed("b --format rbac"))
        .contains("configmaps")
        .doesNotContain("deployments/scale", "pods/exec", "secrets", "*");
  }

  @Test
  void anAccountGetsTheOperationsAndTheirUndoAndNothingOfAClusters() throws IOException {
    assertThat(printed("shop --format iam"))
        .contains(
            "autoscaling:SuspendProcesses", "autoscaling:ResumeProcesses", "rds:RebootDBInstance")
        .doesNotContain("rds:Delete", "autoscaling:SetDesiredCapacity", "PassRole");
    assertThat(printed("shop")).contains("aws: rds:RebootDBCluster").doesNotContain("kubernetes:");
    assertThat(printed("shop --format terraform")).contains("for-one-off-shop");
  }

  @Test
  void aTargetWithoutARuleAndARunbookBesideItAreRefused() throws IOException {
    assertThat(run("c").err).contains("No rule of policy.one-off names the target \"c\"");
    assertThat(run("a node-replace").err).contains("leave out runbooks");
  }
}
