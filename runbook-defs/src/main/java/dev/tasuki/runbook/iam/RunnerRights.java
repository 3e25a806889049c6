package dev.tasuki.runbook.iam;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerSecret;
import dev.tasuki.configuration.runner.SsmRunner;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.runs.start.Target;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What runners need in one account. Its identity for changes also sends the scripts that read. */
public record RunnerRights(Account account, IdentityRights read, IdentityRights change) {
  private static final String SEND = "ssm:SendCommand";

  /** Adds the rights for each region in which one of the runner's targets is. */
  void add(Runner runner, List<Target> configured, String runbook) {
    for (Target target : configured) {
      if (runner.targets().contains(target.name()) && target.account().equals(account.name())) {
        if (runner.usesInstances()) {
          read.allow("ec2:DescribeInstances", ResourceArns.ANY, runbook);
        }
        if (runner.place() instanceof SsmRunner ssm) {
          commands(ssm, target.region(), runbook);
        }
        runner.secrets().values().forEach(secret -> secret(secret, target.region(), runbook));
      }
    }
  }

  /** The IAM actions that runners need in any account, without their resources. */
  public static List<String> actions(List<Runner> runners, TasukiConfiguration configuration) {
    IdentityRights both = new IdentityRights();
    List<Target> targets = new TargetLookup(configuration).all();
    for (Account account : configuration.accounts().values()) {
      runners.forEach(
          runner -> new RunnerRights(account, both, both).add(runner, targets, runner.name()));
    }
    return both.actions();
  }

  private void commands(SsmRunner ssm, String region, String runbook) {
    read.allow("ssm:GetCommandInvocation", ResourceArns.ANY, runbook);
    read.allow("ssm:DescribeInstanceInformation", ResourceArns.ANY, runbook);
    change.allow(
        SEND,
        List.of(
            "arn:%s:ssm:%s::document/AWS-RunShellScript".formatted(account.partition(), region)),
        runbook);
    change.allow(
        SEND,
        ssm.instances().stream()
            .map(id ->
                id.startsWith("mi-")
                    ? arn("ssm", region, "managed-instance/" + id)
                    : arn("ec2", region, "instance/" + id))
            .toList(),
        runbook);
    if (!ssm.ec2Tags().isEmpty()) {
      Map<String, Object> tags = new TreeMap<>();
      ssm.ec2Tags().forEach((key, value) -> tags.put("ssm:resourceTag/" + key, List.of(value)));
      change.allow(
          SEND, List.of(arn("ec2", region, "instance/*")), Map.of("StringEquals", tags), runbook);
    }
  }

  private void secret(RunnerSecret secret, String region, String runbook) {
    switch (secret) {
      case RunnerSecret.InSecretsManager(String id, var _) -> {
        // Secrets Manager appends six characters, which an ARN may be written without.
        List<String> arns =
            id.startsWith("arn:")
                ? List.of(id, id + "-??????")
                : List.of(arn("secretsmanager", region, "secret:" + id + "-??????"));
        read.allow("secretsmanager:GetSecretValue", arns, runbook);
        read.allowByService("kms:Decrypt");
      }
      case RunnerSecret.InParameterStore(String name) -> {
        String unversioned = name.replaceFirst(":[^:/]*$", "");
        read.allow(
            "ssm:GetParameter",
            List.of(
                name.startsWith("arn:")
                    ? unversioned
                    : arn("ssm", region, "parameter/" + unversioned.replaceFirst("^/", ""))),
            runbook);
        read.allowByService("kms:Decrypt");
      }
      case RunnerSecret.OnWorker _, RunnerSecret.InKubernetes _ -> {}
    }
  }

  private String arn(String service, String region, String resource) {
    return String.join(":", "arn", account.partition(), service, region, account.id(), resource);
  }
}
