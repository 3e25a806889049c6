package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.cli.author.LocalCommandsTest;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IamPermissionsTest {
  private static final String ACCOUNTS =
      """
      runbooks: [runbooks]
      accounts:
        shop:
          id: "123456789012"
          regions: [eu-west-1]
          owner: "@sre-oncall"
          read: { role: "arn:aws:iam::123456789012:role/tasuki-read" }
          change: { role: "arn:aws:iam::123456789012:role/ops/tasuki-change", external-id: "env:X" }
          protected-tags: { "保護": "*" }
          break-glass: [emergency-*]
        audit: { id: "999999999999", regions: [eu-west-1], owner: "@sre-oncall", protected: true }
      systems:
        metrics: { kind: prometheus, url: "https://aps.example/workspaces/ws-1", account: audit, region: eu-west-1 }
      """;
  private static final String RUNBOOK =
      """
      runbook: sample
      title: A sample
      category: account
      owner: "@sre-oncall"
      target: account
      lock: access
      steps:
        - id: trail
          target: audit
          action: aws.call
          with: { service: cloudtrail, operation: LookupEvents }
        - { id: up, action: prometheus.query, with: { query: up } }
        - id: entry
          gate: Do it?
          action: aws.call
          with:
            service: eks
            operation: CreateAccessEntry
            params: { clusterName: "prod-${target.name}", principalArn: "arn:aws:iam::123456789012:role/ops" }
        - id: reboot
          undo: { none: A reboot passes. }
          gate: Do it?
          action: aws.call
          with: { service: rds, operation: RebootDBInstance, params: { dbInstanceIdentifier: orders } }
        - id: contain
          gate: Do it?
          action: aws.iam.contain-principal
          with: { principal: "arn:aws:iam::123456789012:role/api", incident: INC-1, mode: all }
        - id: entries
          action: aws.call
          with: { service: eks, operation: ListAccessEntries, params: { clusterName: prod-a } }
          until: size(result.accessEntries) > 0
          within: 1m
      """;

  @TempDir Path folder;

  private CommandRun run(String options) throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve("runbooks")).resolve("sample.yaml"), RUNBOOK);
    Path config =
        Files.writeString(folder.resolve("tasuki.yml"), ACCOUNTS + LocalCommandsTest.PEOPLE);
    return CommandRun.of(
        Map.of("TASUKI_CONFIG", config.toString()),
        ("permissions sample " + options).split(" ", -1));
  }

  /** One line for each effect, action and resource. */
  private List<String> rights(String identity) throws IOException {
    CommandRun run = run("--format iam");
    assertThat(run.err).startsWith("This output covers only the named runbooks").hasLineCount(1);
    return rights(run, identity);
  }

  /** Of shipped runbooks, in an installation that has no users yet. */
  private CommandRun shipped(String more, String runbooks) throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            """
            shipped: [%s]
            accounts:
              shop:
                id: "123456789012"
                regions: [eu-west-1]
                read: { role: "arn:aws:iam::123456789012:role/tasuki-read" }
                change: { role: "arn:aws:iam::123456789012:role/tasuki-change" }
                %s
            clusters:
              prod-a: { account: shop, eks-name: shop }
            """
                .formatted(runbooks, more));
    return CommandRun.of(
        Map.of("TASUKI_CONFIG", config.toString()), "permissions", "--format", "iam");
  }

  private static List<String> rights(CommandRun run, String identity) throws IOException {
    List<String> lines = new ArrayList<>();
    for (JsonNode statement :
        Json.mapper().readTree(run.out).requiredAt(identity).findParents("Effect")) {
      for (JsonNode action : statement.path("Action")) {
        statement
            .path("Resource")
            .forEach(arn ->
                lines.add(
                    String.join(
                        " ",
                        statement.path("Effect").asText(),
                        action.asText(),
                        arn.asText() + statement.path("Condition"))));
      }
    }
    return lines;
  }

  @Test
  void whoChangesGetsTheChangesAndTheirUndoOnWhatTheInputsName() throws IOException {
    assertThat(rights("/shop/change"))
        .contains(
            "Allow rds:RebootDBInstance arn:aws:rds:eu-west-1:123456789012:db:orders",
            "Allow eks:DeleteAccessEntry arn:aws:eks:eu-west-1:123456789012:access-entry/prod-*/*/*/*/*",
            "Allow iam:DeleteRolePolicy arn:aws:iam::123456789012:role/api",
            "Deny iam:PutRolePolicy arn:aws:iam::123456789012:role/ops/tasuki-change",
            "Deny iam:PutRolePolicy arn:aws:iam::123456789012:role/emergency-*")
        .noneMatch(line -> line.matches("Allow .* \\*|.*:(Describe|List|Get|PutUser).*"));
  }

  @Test
  void whoReadsGetsWhatFactsProbesAndLimitsReadInThisAccount() throws IOException {
    assertThat(rights("/shop/read"))
        .contains(
            "Allow rds:DescribeDBInstances *",
            "Allow tag:GetResources *",
            "Allow iam:ListRoleTags *")
        .allMatch(line -> line.matches("Allow \\w+:(Describe|List|Get|Simulate).*"));
    assertThat(rights("/audit/read"))
        .contains(
            "Allow cloudtrail:LookupEvents *",
            "Allow aps:ListRules arn:aws:aps:eu-west-1:999999999999:workspace/ws-1",
            "Allow aps:QueryMetrics arn:aws:aps:eu-west-1:999999999999:workspace/ws-1");
    assertThat(rights("/audit/change")).isEmpty();
  }

  @Test
  void whoChangesAlsoGetsWhatOnlyUserGuidesNameEvenBeforeThereAreApprovers() throws IOException {
    CommandRun run =
        shipped(
            "",
            "third-party-outage-degrade, eks-upgrade, network-path-restore,"
                + " nosql-capacity-recover, leaked-secret-rotate");

    assertThat(run.err).contains("are left out", "all the same");
    assertThat(rights(run, "/shop/change"))
        .contains(
            "Allow sqs:ReceiveMessage *",
            "Allow sqs:SendMessage *",
            "Allow ec2:RunInstances *",
            "Allow tiros:CreateQuery *",
            "Allow elasticloadbalancing:DescribeListeners *",
            "Allow dynamodb:DescribeTable *",
            "Allow cloudwatch:PutMetricAlarm *",
            "Allow lambda:InvokeFunction *")
        .noneMatch(line -> line.contains("ecs:UpdateService"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"eks-upgrade", "vpc-cni-ip-exhaustion"})
  void theRoleOfAnAddOnMayBePassedOnlyToEks(String runbook) throws IOException {
    assertThat(rights(shipped("", runbook), "/shop/change"))
        .filteredOn(line -> line.startsWith("Allow iam:PassRole"))
        .singleElement()
        .asString()
        .contains("arn:aws:iam::123456789012:role/*", "iam:PassedToService", "eks.amazonaws.com");
  }

  @Test
  void aSignedRequestIsGrantedByItsRiskAndOnlyOnItsPath() throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve("runbooks")).resolve("sample.yaml"),
        """
        runbook: sample
        title: A sample
        category: account
        owner: "@sre-oncall"
        target: account
        lock: logs
        steps:
          - id: search
            action: http.request
            with: { system: logs, method: POST, path: "/{index}/_search", params: { index: a } }
          - id: flush
            action: http.request
            with: { system: logs, method: POST, path: /_flush }
            undo: { none: Nothing is lost. }
        """);
    String system =
        """
          logs:
            kind: http
            url: https://vpc-app-logs-abcdefghijklmnopqrstuvwxyz.us-east-2.es.amazonaws.com
            account: shop
            requests:
              - { method: POST, path: "/{index}/_search", risk: read }
              - { method: POST, path: /_flush, risk: reversible }
              - { method: DELETE, path: "/{index}", risk: irreversible }
        """;
    Path config =
        Files.writeString(
            folder.resolve("tasuki.yml"), ACCOUNTS + system + LocalCommandsTest.PEOPLE);
    CommandRun run =
        CommandRun.of(
            Map.of("TASUKI_CONFIG", config.toString()), "permissions", "sample", "--format", "iam");

    String post = "Allow es:ESHttpPost arn:aws:es:us-east-2:123456789012:domain/app-logs";
    assertThat(rights(run, "/shop/read"))
        .filteredOn(line -> line.startsWith("Allow es:"))
        .containsExactly(post + "/*/_search");
    assertThat(rights(run, "/shop/change"))
        .filteredOn(line -> line.startsWith("Allow es:"))
        .containsExactly(post + "/_flush");
  }

  @Test
  void aDiagnosisAloneReadsManagedPrometheus() throws IOException {
    CommandRun run =
        shipped(
            """

            systems:
              metrics: { kind: prometheus, url: "https://aps.example/workspaces/ws-1", account: shop }
            """,
            "workload-diagnose");

    assertThat(rights(run, "/shop/read"))
        .filteredOn(line -> line.contains(" aps:"))
        .containsOnly(
            "Allow aps:ListRules arn:aws:aps:*:123456789012:workspace/ws-1",
            "Allow aps:QueryMetrics arn:aws:aps:*:123456789012:workspace/ws-1");
  }

  @Test
  void objectsAndPrincipalsAreThoseOfTheAccountOrThoseThatItLists() throws IOException {
    String runbooks = "s3-object-recover, compromised-identity-contain";
    CommandRun all = shipped("", runbooks);
    assertThat(rights(all, "/shop/read"))
        .filteredOn(line -> line.startsWith("Allow s3:GetObject "))
        .containsExactly(
            "Allow s3:GetObject arn:aws:s3:::*/*"
                + "{\"StringEquals\":{\"aws:ResourceAccount\":[\"123456789012\"]}}");
    assertThat(rights(all, "/shop/change"))
        .filteredOn(line -> line.startsWith("Allow iam:PutRolePolicy"))
        .containsExactly("Allow iam:PutRolePolicy arn:aws:iam::123456789012:role/*");

    CommandRun listed = shipped("buckets: [shop-*]\n    principals: [app-*]", runbooks);
    assertThat(rights(listed, "/shop"))
        .filteredOn(line -> line.matches("Allow (s3:(Get|Put|Delete)Object|iam:PutRolePolicy) .*"))
        .extracting(line -> line.substring(line.lastIndexOf(':') + 1))
        .containsOnly("shop-*/*", "role/app-*", "role/*/app-*");
  }

  @Test
  void templatesHaveTheConfiguredRolesAndTakeTheExternalIdFromOutside() throws IOException {
    JsonNode stack = Json.mapper().readTree(run("--format cloudformation --account shop").out);

    assertThat(stack.at("/Resources/ChangeRole/Properties/Path").asText()).isEqualTo("/ops/");
    assertThat(stack.findValues("sts:ExternalId"))
        .map(JsonNode::toString)
        .containsExactly("{\"Ref\":\"ChangeExternalId\"}");
    assertThat(run("--format terraform --account shop").out)
        .isASCII()
        .contains("${var.change_external_id}", "aws:ResourceTag/", "db:orders");
  }

  @Test
  void aTemplateNeedsOneAccountWithRoles() throws IOException {
    assertThat(run("--format terraform").err).contains("--account: audit, shop");
    assertThat(run("--format iam --account shpo").err).contains("--account: audit, shop");
    assertThat(run("--format terraform --account audit").err).contains("names no role");
  }
}
