package dev.tasuki.cli.author;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lines for the command line of AWS can be pasted as they are. */
class ManualOfAwsTest {
  private static final String RUNBOOK =
      """
      runbook: let-in
      title: Let a role into a cluster
      category: account
      owner: "@sre"
      target: account
      lock: access
      steps:
        - id: events
          action: aws.call
          with:
            service: cloudtrail
            operation: LookupEvents
            params: { lookupAttributes: [{ attributeKey: Username, attributeValue: deploy }] }
        - id: entry
          gate: Let it in?
          action: aws.call
          with:
            service: eks
            operation: CreateAccessEntry
            params: { clusterName: prod-a, principalArn: "arn:aws:iam::123456789012:role/ops" }
        - id: entries
          action: aws.call
          with: { service: eks, operation: ListAccessEntries, params: { clusterName: prod-a } }
          until: size(result.accessEntries) > 0
          within: 1m
      """;

  @Test
  void keysOfMapsStayAndAReferenceIsNotPastedForItsSecret() {
    Object variables = Map.of("variables", Map.of("dbKey", "secret:env/KEY"));

    assertThat(
            AwsCliOptions.of(
                "lambda", "UpdateFunctionConfiguration", Map.of("environment", variables)))
        .isEqualTo(" --environment '{\"Variables\":{\"dbKey\":\"<secret:env/KEY>\"}}'");
  }

  @Test
  void whatTheCommandLineRenamesIsWrittenAsJson() {
    assertThat(AwsCliOptions.of("ec2", "RunInstances", Map.of("minCount", 1)))
        .isEqualTo(" --cli-input-json '{\"MinCount\":1}'");
    assertThat(
            AwsCliOptions.of(
                "autoscaling", "AttachLoadBalancerTargetGroups", Map.of("targetGroupARNs", "a")))
        .isEqualTo(" --target-group-arns a");
  }

  @Test
  void fieldsHaveTheNamesOfTheApiAndAChangeHasTheCallThatTakesItBack(@TempDir Path folder)
      throws IOException {
    Path runbooks = Files.createDirectory(folder.resolve("runbooks"));
    Files.writeString(runbooks.resolve("let-in.yaml"), RUNBOOK);
    Path config =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            "runbooks: [ \"" + runbooks + "\" ]\n" + LocalCommandsTest.PEOPLE);
    CommandRun run =
        CommandRun.of(Map.of(), "describe", "let-in", "--manual", "--config", config.toString());
    assertThat(run.out)
        .as(run.err)
        .contains("'[{\"AttributeKey\":\"Username\",\"AttributeValue\":\"deploy\"}]'")
        .contains("aws eks delete-access-entry --cluster-name prod-a --principal-arn arn:aws:");
  }
}
