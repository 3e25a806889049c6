package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.aws.AwsRequest;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shipped runbook goes over a ring of accounts, with starter, worker and Temporal for real. */
@OnlyInLongSuite
@Tag(LongSuite.AWS)
final class RingIT {
  private static final String RUNBOOK = "cloud-audit-restore";
  private static final String RINGS =
      """
      rings:
        fleet:
          waves:
            - { units: [Sandbox], soak: 1s }
            - { units: [Workloads/Prod], at-most: 2 }
        by-aws: { organization: a14, watch: false, waves: [{ units: [Workloads/Test] }, { units: [Workloads] }] }
        misspelt: { organization: a14, waves: [{ units: [Workloads/Tset] }] }
        too-far: { waves: [{ targets: [a11] }, { targets: [a14] }] }
      """;
  private static final String TRAILS =
      """
      resources:
        trails:
          one: { Name: one, S3BucketName: logs, IsLogging: false }
          two: { Name: two, S3BucketName: logs, IsLogging: false }
          well: { Name: well, S3BucketName: logs, IsLogging: true }
      answers:
        - { operation: "cloudtrail:LookupEvents", answer: {} }
        - { operation: "cloudtrail:GetTrail", resource: "trails/${request.Name}", answer: { Trail: "${resource}" } }
        - operation: cloudtrail:GetEventSelectors
          answer: { EventSelectors: [{ IncludeManagementEvents: true, ReadWriteType: All }] }
        - operation: cloudtrail:GetTrailStatus
          resource: trails/${request.Name}
          while: { IsLogging: true }
          answer: { IsLogging: true, LatestDeliveryTime: "${now}" }
        - { operation: "cloudtrail:GetTrailStatus", answer: { IsLogging: false } }
        - { operation: "cloudtrail:StartLogging", resource: "trails/${request.Name}", set: { IsLogging: true }, answer: {} }
      """;

  /** It differs from the units in tasuki.yml. Scripted, since moto makes up the ids of accounts. */
  private static final String ORGANIZATION =
      """
      answers:
        - { operation: "organizations:ListRoots", answer: { Roots: [{ Id: r-ab12 }] } }
        - operation: organizations:ListOrganizationalUnitsForParent
          when: { ParentId: r-ab12 }
          answer: { OrganizationalUnits: [{ Id: ou-ab12-workload, Name: Workloads }] }
        - operation: organizations:ListOrganizationalUnitsForParent
          when: { ParentId: ou-ab12-workload }
          answer: { OrganizationalUnits: [{ Id: ou-ab12-testunit, Name: Test }] }
        - { operation: "organizations:ListOrganizationalUnitsForParent", answer: {} }
        - operation: organizations:ListAccountsForParent
          when: { NextToken: more }
          answer: { Accounts: [{ Id: "131313131313", State: ACTIVE }, { Id: "999999999999", State: ACTIVE }] }
        - { operation: "organizations:ListAccountsForParent", when: { ParentId: ou-ab12-testunit }, answer: { NextToken: more } }
        - operation: organizations:ListAccountsForParent
          answer: { Accounts: [{ Id: "111111111111", Status: ACTIVE }, { Id: "121212121212", State: CLOSED }] }
        - { operation: "organizations:ListParents", answer: { Parents: [{ Id: ou-ab12-testunit }] } }
      """;

  @TempDir static Path folder;
  @AutoClose private static Sandbox sandbox;

  private static Recovery runs;

  @BeforeAll
  static void start() throws IOException {
    sandbox =
        Sandbox.prepare(SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("sandbox")));
    String accounts =
        "\naccounts:\n"
            + account("a11", "Sandbox", "staging")
            + account("a12", "Workloads/Prod/Shop", "production")
            + account("a13", "Workloads/Prod", "production")
            + account("a14", "Security", "test");
    sandbox.configure(yaml ->
        yaml.replace("\naccounts:\n", accounts)
                .replace("shipped: [node-replace]", "shipped: [" + RUNBOOK + "]")
                .replace(
                    "verbs: [execute],", "verbs: [execute], environments: [production, staging],")
                .replace(
                    "\n  gates:\n",
                    "\n  gates:\n    - { environments: [staging], approvers: ['@owner'], expires: 2h }\n")
            + RINGS);
    sandbox.startApplications();
    runs = Recovery.watching(sandbox);
  }

  private static String account(String name, String unit, String environment) throws IOException {
    // The fake takes a key id of twelve digits for the account.
    String key = "file:" + Files.writeString(Files.createTempFile(folder, name, ""), id(name));
    Map<String, Object> account =
        Map.of(
            "id",
            id(name),
            "unit",
            unit,
            "environment",
            environment,
            "owner",
            "@sre-oncall",
            "regions",
            List.of("ap-northeast-1"),
            "endpoint",
            sandbox.aws().url(),
            "access-key-id",
            key,
            "secret-access-key",
            key);
    return "  %s: %s\n".formatted(name, Json.write(account));
  }

  private static String id(String account) {
    return account.substring(1).repeat(6);
  }

  @BeforeEach
  void stopTrails() {
    sandbox.aws().reset();
    sandbox.aws().play(TRAILS);
  }

  private static String start(String ring, String mode, String... more) {
    String typed =
        "start %s --target %s --mode %s --yes -p baseline=false %s"
            .formatted(RUNBOOK, ring, mode, String.join(" ", more));
    return new Cli(sandbox, "taro").say(typed.strip().split(" ", -1));
  }

  private static String idIn(String said) {
    return Pattern.compile(RUNBOOK + ":(fleet|by-aws):\\w{10}")
        .matcher(said)
        .results()
        .map(MatchResult::group)
        .reduce((_, last) -> last)
        .orElseThrow(() -> new AssertionError(said));
  }

  private OpenApproval asked(String run, String gate) {
    RunView view =
        runs.await(
            run,
            "asks " + gate,
            seen ->
                seen.state().ended()
                    || !seen.open().held().isEmpty()
                    || seen.open().approvals().stream().anyMatch(one -> one.gate().equals(gate)));
    assertThat(view.open().approvals()).as("%s", view).hasSize(1);
    return view.open().approvals().getFirst();
  }

  private OpenApproval approve(String run, String gate) {
    OpenApproval approval = asked(run, gate);
    runs.approve(run);
    return approval;
  }

  private static long hoursOpen(OpenApproval approval) {
    return Duration.between(approval.asked(), approval.expires()).toHours();
  }

  private static List<String> changedAccounts() {
    return sandbox.aws().requests().stream()
        .filter(request -> request.action().equals("StartLogging"))
        .map(AwsRequest::account)
        .toList();
  }

  @Test
  void theWavesComeFromAwsAndAnAccountThatHasMovedSinceHoldsTheRing() {
    sandbox.aws().play(ORGANIZATION);
    String run = idIn(start("by-aws", "execute", "-p bucket=logs -p trail=well -p a11.trail=one"));

    assertThat(approve(run, "wave1").ask())
        .contains("on a13?", "Workloads/Test", "does not name: 999999999999");
    assertThat(approve(run, "wave2").ask()).contains("on a11?");
    assertThat(
            Json.write(
                runs.await(run, "is held", view -> !view.open().held().isEmpty()).open().held()))
        .contains("a11 has moved");
    assertThat(changedAccounts()).isEmpty();
    runs.abort(run);
  }

  @Test
  void aUnitThatCannotBeReadStartsNothing() {
    sandbox.aws().play(ORGANIZATION);
    assertThat(start("misspelt", "execute")).contains("has no unit \"Workloads/Tset\"");
    sandbox.aws().reset();
    sandbox
        .aws()
        .play("answers: [{ operation: 'organizations:ListRoots', error: AccessDeniedException }]");
    assertThat(start("by-aws", "execute")).contains("could not be read in a14", "AccessDenied");
  }

  @Test
  void twoWavesAreAskedInTurnAndEachChildByThePolicyOfItsTargetOverAKilledWorker() {
    String said =
        start("fleet", "execute", "-p bucket=logs -p trail=well -p a11.trail=one -p a12.trail=two");
    assertThat(said).contains("ring fleet", "Start the trail", "on a12, a13?");
    String run = idIn(said);
    assertThat(approve(run, "wave1").ask()).isEqualTo("Wave 1 of 2: run " + RUNBOOK + " on a11?");
    assertThat(hoursOpen(approve(run + ":target1", "restore"))).isEqualTo(2);
    assertThat(asked(run, "wave2").ask()).endsWith("on a12, a13?");
    assertThat(sandbox.aws().requests())
        .extracting(AwsRequest::account)
        .doesNotContain(id("a12"), id("a13"));
    sandbox.killWorker();
    sandbox.startWorker();
    approve(run, "wave2");
    assertThat(hoursOpen(approve(run + ":target2", "restore"))).isEqualTo(1);
    RunView end = runs.awaitEnd(run);
    assertThat(end.state()).isEqualTo(RunState.DONE);
    assertThat(Json.write(end)).contains("a11: done, a12: done, a13: no-action");
    assertThat(changedAccounts()).containsExactly(id("a11"), id("a12"));
  }

  @Test
  void aChildThatEndsBadlyHoldsTheRingAndOneThatHandsOverAsks() {
    String run = idIn(start("fleet", "execute", "-p bucket=logs -p trail=one"));
    approve(run, "wave1");
    asked(run + ":target1", "restore");
    runs.abort(run + ":target1");
    RunView held = runs.await(run, "is held", view -> !view.open().held().isEmpty());
    assertThat(held.open().approvals()).isEmpty();
    Recovery.done(runs.order(run, "hanako", held.open().held().getFirst(), WayOn.RETRY));
    asked(run + ":target1.2", "restore");
    runs.abort(run);
    assertThat(runs.awaitEnd(run).state()).isEqualTo(RunState.ABORTED);

    String handed = idIn(start("fleet", "execute", "-p trail=well"));
    approve(handed, "wave1");
    OpenApproval goOn = asked(handed, "target1HandedOver");
    assertThat(goOn.ask()).contains("on a11");
    Recovery.done(
        sandbox
            .api()
            .decide(
                handed, sandbox.person("hanako"), DecisionRequest.on(goOn, Verdict.DENY, "wait")));
    runs.await(handed, "is held", view -> !view.open().held().isEmpty());
    new Cli(sandbox, "hanako").say("abort", handed, "--leave", "--reason", "enough");
    assertThat(runs.awaitEnd(handed).state()).isEqualTo(RunState.ABORTED);
    assertThat(sandbox.aws().requests())
        .extracting(AwsRequest::account)
        .doesNotContain(id("a12"), id("a13"));
    assertThat(changedAccounts()).isEmpty();
  }

  @Test
  void anAlarmThatBeginsWithAWaveHoldsTheRingBeforeTheNextIsAsked() {
    sandbox.aws().reset();
    sandbox
        .aws()
        .play(
            TRAILS
                + """
                  - operation: cloudwatch:DescribeAlarms
                    resource: trails/one
                    while: { IsLogging: true }
                    answer: { MetricAlarms: [{ AlarmName: old }, { AlarmName: checkout-errors }] }
                  - { operation: "cloudwatch:DescribeAlarms", answer: { MetricAlarms: [{ AlarmName: old }] } }
                """);
    String run = idIn(start("fleet", "execute", "-p bucket=logs -p trail=one"));
    approve(run, "wave1");
    approve(run + ":target1", "restore");
    RunView held = runs.await(run, "is held", view -> !view.open().held().isEmpty());
    assertThat(held.open().approvals()).isEmpty();
    assertThat(Json.write(held.open().held()))
        .contains("a11 does worse than before its wave. New alerts or alarms: checkout-errors");
    new Cli(sandbox, "hanako").say("abort", run, "--leave", "--reason", "it does harm");
    assertThat(runs.awaitEnd(run).state()).isEqualTo(RunState.ABORTED);
    assertThat(changedAccounts()).containsExactly(id("a11"));
  }

  @Test
  void aDiagnosisAndADryRunGoOverAllWavesWithoutAQuestion() {
    String diagnosis =
        idIn(start("fleet", "diagnose", "-p bucket=logs -p trail=one -p a11.trail="));
    assertThat(runs.awaitEnd(diagnosis).state()).isEqualTo(RunState.FAILED);
    assertThat(Json.write(runs.awaitEnd(diagnosis))).contains("a11: failed, a12: done, a13: done");
    String dry = idIn(start("fleet", "dry-run", "-p bucket=logs -p trail=one"));
    assertThat(runs.awaitEnd(dry).state()).isEqualTo(RunState.DONE);
    assertThat(runs.awaitEnd(dry + ":target3").target().name()).isEqualTo("a13");
    assertThat(changedAccounts()).isEmpty();
  }

  @Test
  void whoMayNotRunItOnOneTargetStartsNoWave() {
    assertThat(start("too-far", "execute", "-p trail=one"))
        .contains("may not execute \"" + RUNBOOK + "\" in environment \"test\"");
  }
}
