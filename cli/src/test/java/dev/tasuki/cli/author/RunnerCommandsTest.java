package dev.tasuki.cli.author;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.cli.CommandRun;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code check}, {@code permissions} and {@code allow} say about runners. */
final class RunnerCommandsTest {
  private static final String DIGEST =
      new ScriptCode("df ${DIR}", Optional.empty(), Optional.empty(), List.of("DIR"), List.of())
          .digest();
  private static final String SETTINGS =
      """
      runbooks: [own]
      shipped: []
      people: { members: { aiko: {}, ben: {} }, groups: { "@sre": [aiko, ben] } }
      clusters:
        lab: { owner: "@sre", account: main, environment: staging }
        other: { owner: "@sre", environment: staging }
      accounts:
        main: { id: "123456789012", environment: staging, regions: [ap-northeast-1], owner: "@sre" }
      runners:
        hosts:
          ssh: { hosts: [app-1, app-2], known-hosts: known_hosts }
          identities: { look: { user: look, key: env:KEY, reads: true } }
          runbooks: [tidy]
          targets: [lab]
          ungated: [%s]
        web:
          pod: { workloads: [{ namespace: shop, workload: deployment/web, containers: [app] }] }
          secrets: { db: "kubernetes:data/db/password" }
          runbooks: [tidy]
          targets: [lab]
        fleet:
          ssm: { ec2-tags: { Role: app } }
          identities: { look: { run-as: look, reads: true } }
          secrets: { one: "aws-parameter:/shop/key:3", two: "aws-secretsmanager:shop/db#password" }
          runbooks: [tidy]
          targets: [lab]
          trust-runbook-authors: true
      """
          .formatted(DIGEST);
  private static final String READ =
      """
      steps:
        - id: free
          action: script.read
          with: { runner: hosts, host: app-1, env: { DIR: /var }, script: "df ${DIR}" }
        - { assert: steps.free.exitCode == 0, message: It failed. }
      """;
  private static final String TIDY =
      head("tidy")
          + READ
          + """
            - id: clear
              gate: Clear the cache?
              lock: cache
              action: script.run
              with: { runner: web, workload: web, container: app, script: clear, secrets: { DB: "secret:runner/db" } }
              undo: { none: The cache fills again. }
            - id: up
              action: script.read
              with: { runner: fleet, host: i-0123456789abcdef0, script: uptime }
              until: result.exitCode == 0
              within: 30m
          """;

  @TempDir private Path folder;

  private static String head(String id) {
    return "runbook: "
        + id
        + "\ntitle: Tidy up\ncategory: storage\nowner: '@sre'\ntarget: cluster\n";
  }

  @BeforeEach
  void writeFiles() throws IOException {
    Files.createDirectory(folder.resolve("own"));
    write("tasuki.yml", SETTINGS);
    write("own/tidy.yaml", TIDY);
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  private CommandRun run(String... words) {
    return CommandRun.of(
        Map.of(),
        Stream.concat(Stream.of(words), Stream.of("--config=" + folder.resolve("tasuki.yml")))
            .toArray(String[]::new));
  }

  @Test
  void anEntryOfTheLastReleaseIsListedForRenewalIfItsScriptNowStopsAtAFailure() throws IOException {
    ScriptCode former =
        new ScriptCode(
            "df ${DIR} | tail -1", Optional.empty(), Optional.empty(), List.of("DIR"), List.of());
    write("own/tidy.yaml", TIDY.replace("df ${DIR}", former.script()));
    write("tasuki.yml", SETTINGS.replace(DIGEST, former.digest()));

    assertThat(run("check").out).contains("now stops at its first failed command", former.digest());

    write("own/tidy.yaml", TIDY.replace("\"df ${DIR}\"", "\"df ${DIR}'\""));
    assertThat(run("check").out).contains("close its quotes");
  }

  @Test
  void scriptsThatAreListedApprovedOrTrustedPass() {
    assertThat(run("check").out).startsWith("1 runbook, no problems");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          runner: hosts | runner: host | declare it as runners.host
          runbook: tidy | runbook: tidier | add "tidier" to runners.web.runbooks
          target: cluster | target: account | add "main" to runners.hosts.targets
          target: cluster | target: none | this step has no target
          host: app-1 | host: db-1 | "db-1" is not in runners.hosts.ssh.hosts
          host: app-1 | identity: look | the step must set "host"
          host: app-1 | host: app-1, pod: web-0 | "pod" does not apply
          host: app-1 | host: app-1, identity: root | no identity "root"
          "df | "du | runners.hosts.ungated
          DIR: /var | DIR: /var, MORE: x | runners.hosts.ungated
          workload: web | workload: statefulset/web | runners.web.pod.workloads
          container: app | container: proxy | "proxy" is not in
          secret:runner/db | secret:runner/admin | "admin" is not in runners.web.secrets
          secret:runner/db | secret:env/TASUKI_TOKEN | not the runner's
          runner: fleet | runner: fleet, secrets: { A: "secret:runner/one" } | identities.look.secrets
          runner: fleet | runner: web | so it counts as a change
          runner: web | runner: hosts | has only reading identities
          """)
  void whatAWorkerWouldRefuseIsAnError(String right, String wrong, String reason)
      throws IOException {
    write("own/tidy.yaml", TIDY.replace(right, wrong));

    CommandRun check = run("check");

    assertThat(check.out).contains("TSK427", reason);
    assertThat(check.code).isEqualTo(1);
  }

  @Test
  void aHostFromAnExpressionIsLeftToTheWorker() throws IOException {
    write("own/tidy.yaml", TIDY.replace("app-1", "'${target.name}'"));

    assertThat(run("check").out).startsWith("1 runbook, no problems");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "steps: [{ id: inner, run: tidy }]",
        "steps: [{ id: inner, run: free-block }]",
        "premise: [free-guard]\nsteps: [{ wait: 1s }]"
      })
  void aRunbookThatReachesAScriptThroughAnotherFileMustBeListed(String body) throws IOException {
    write("own/block.yaml", "block: free-block\ntitle: Free\n" + READ);
    write("own/guard.yaml", "guard: free-guard\ntitle: Free\n" + READ);
    write("own/outer.yaml", head("outer") + body);

    assertThat(run("check").out)
        .contains("outer.yaml:", "in the step free", "add \"outer\" to runners.hosts.runbooks");
    write("tasuki.yml", SETTINGS.replace("[tidy]", "[tidy, outer]"));
    assertThat(run("check").out).contains("no problems");
  }

  @Test
  void aDiagnosisOrAProposalDoesNotNeedTheRunnersOfTheChanges() throws IOException {
    write(
        "own/outer.yaml",
        head("outer")
            + "steps: [{ id: inner, run: tidy, mode: diagnose }, { id: next, run: tidy, mode: propose }]");

    assertThat(run("check").out).contains("runners.hosts.runbooks").doesNotContain("runners.web");
  }

  @Test
  void permissionsPrintsTheDigestsOfOnlyTheScriptsWithoutAGate() {
    String lines = run("permissions", "--format=runners").out;

    assertThat(lines)
        .endsWith(
            """
              hosts:
                runbooks: [tidy]
                ungated:
                  - %s # tidy/free
              web:
                runbooks: [tidy]
            """
                .formatted(DIGEST));
    assertThat(run("permissions").out)
        .contains(lines, "aws: ssm:SendCommand", "create,get pods/exec -n shop");
  }

  @Test
  void aPreviewNeedsNoEntryButItsDigestIsPrinted() throws IOException {
    write(
        "own/tidy.yaml",
        TIDY.replaceFirst("script.read", "script.preview")
            .replace("free.exitCode == 0", "free.nothing"));
    write("tasuki.yml", SETTINGS.replace(DIGEST, ""));

    assertThat(run("check").out).startsWith("1 runbook, no problems");
    assertThat(run("permissions", "--format=runners").out).contains(DIGEST + " # tidy/free");
  }

  @Test
  void execIsGrantedOnlyForChangesInTheRunnersNamespaceAndCluster() {
    JsonNode items =
        Json.read(
                run("permissions", "--format=rbac", "--cluster=lab", "--output=json").out,
                JsonNode.class)
            .path("items");

    assertThat(items)
        .filteredOn(role -> role.toString().contains("pods/exec"))
        .extracting(role -> role.path("kind").asText() + role.path("metadata"))
        .containsExactly("Role{\"name\":\"tasuki-change\",\"namespace\":\"shop\"}");
    assertThat(items.toString()).contains("\"resourceNames\":[\"db\"]");
    assertThat(run("permissions", "--format=rbac", "--cluster=other").out)
        .startsWith("# These runbooks need no such roles")
        .hasLineCount(1);
    assertThat(run("permissions", "--format=rbac").err).contains("--cluster");
  }

  @Test
  void theRolesOfNamedRunbooksAreNeverEmptyAndCanBeAddedToOthers() {
    CommandRun added = run("permissions", "tidy", "--add", "--format=rbac", "--cluster=lab");

    assertThat(added.out)
        .contains("name: tasuki-for-tidy-read", "name: tasuki-for-tidy-change")
        .doesNotContain("ClusterRole", "tasuki-read", "tasuki-change");
    assertThat(added.err).contains("Bind those");
    assertThat(run("permissions", "tidy", "--format=rbac", "--cluster=lab").out)
        .isEqualTo(run("permissions", "--format=rbac", "--cluster=lab").out);
    assertThat(run("permissions", "tidy", "--format=rbac", "--cluster=lab").err)
        .contains("all other runbooks lose their rights");
  }

  @ParameterizedTest
  @CsvSource({
    "cloudformation, AWS::IAM::Role, AllowedValues",
    "terraform, assume_role_policy, changes-for-tidy-1"
  })
  void aTemplateForNamedRunbooksAddsPoliciesAndDefinesNoRole(
      String format, String role, String addition) throws IOException {
    write(
        "tasuki.yml",
        SETTINGS.replace(
            "main: {",
            "main: { read: { role: 'arn:aws:iam::123456789012:role/reads' }, change: { role: 'arn:aws:iam::123456789012:role/changes' },"));

    assertThat(run("permissions", "tidy", "--format", format, "--add").out)
        .contains("ssm:SendCommand", addition)
        .doesNotContain(role);
    assertThat(run("permissions", "tidy", "--format", format).out)
        .contains(role)
        .doesNotContain(addition);
  }

  @Test
  void theLinesForOneRunbookKeepTheRunnersOtherEntries() throws IOException {
    write("own/other.yaml", head("other") + READ.replace("df ", "du "));

    assertThat(run("permissions", "other", "--format=runners").out)
        .contains("runbooks: [other, tidy]", DIGEST + "\n", "# other/free");
  }

  @Test
  void onlyTheRoleForChangesSendsCommandsAndOnlyToTaggedInstances() {
    JsonNode main = Json.read(run("permissions", "--format=iam").out, JsonNode.class).path("main");

    assertThat(main.path("read").toString())
        .contains(":parameter/shop/key\"", ":secret:shop/db-??????")
        .doesNotContain("SendCommand");
    assertThat(main.at("/change/0/Statement"))
        .filteredOn(statement -> statement.toString().contains("instance/"))
        .extracting(statement -> statement.path("Condition").toString())
        .containsExactly("{\"StringEquals\":{\"ssm:resourceTag/Role\":[\"app\"]}}");
  }

  @Test
  void allowShowsTheRoleAndTheUngatedScriptsAndRefusesAnUnlistedCluster() {
    assertThat(run("allow", "tidy", "--cluster=lab").out)
        .contains("only in the namespace shop", "pods/exec", "the step free");
    assertThat(run("allow", "tidy", "--cluster=other").err).contains("runners.web.targets");
  }

  @Test
  void aReadUnderAChangingIdentityNeedsAGateEvenIfItIsListed() throws IOException {
    write("tasuki.yml", SETTINGS.replace("env:KEY, reads:", "env:KEY, approved-reads:"));
    assertThat(run("check").out).contains("TSK427", "only with an approval", "of its own");

    write("own/tidy.yaml", TIDY.replace("- id: free\n", "- id: free\n    gate: Look?\n"));
    assertThat(run("check").out).startsWith("1 runbook, no problems");
  }

  @Test
  void anIdentityCannotBothOnlyReadAndHaveApprovedReads() throws IOException {
    write("tasuki.yml", SETTINGS.replace("env:KEY,", "env:KEY, approved-reads: true,"));

    CommandRun check = run("check");

    assertThat(check.out + check.err).contains("TSK220", "cannot be used together");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          127.1.0.1:2222 | [127.1.0.1:2222]
          localhost | [app-2, localhost]
          ${target.name} | [app-1, "[::1]"]
          app-1 | [app-1], jump: { host: 127.0.0.1 }
          """)
  void aHostAtALoopbackAddressNeedsItsSetting(String host, String hosts) throws IOException {
    String settings = SETTINGS.replace("[app-1, app-2]", hosts);
    write("own/tidy.yaml", TIDY.replace("app-1", "'" + host + "'"));
    write("tasuki.yml", settings);
    assertThat(run("check").out).containsOnlyOnce("outbound.allow-loopback");

    write("tasuki.yml", settings + "outbound: { allow-loopback: true }\n");
    assertThat(run("check").out).startsWith("1 runbook, no problems");
  }
}
