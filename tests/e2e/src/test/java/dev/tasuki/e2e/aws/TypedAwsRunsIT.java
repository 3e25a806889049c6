package dev.tasuki.e2e.aws;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import dev.tasuki.e2e.ManualStart;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.aws.FakeAws;
import dev.tasuki.sandbox.fake.Effect;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Typed actions in whole runs: through the checker, a gate, the roles of an account and their undo.
 * What an approval rests on makes its way through Temporal here, and not in the tests of the
 * handlers.
 */
@OnlyInLongSuite
@Tag(LongSuite.AWS)
final class TypedAwsRunsIT {
  /**
   * One step.
   *
   * @param holds of its answer, which is {@code it}
   * @param undone the last change of its undo; empty if it has none
   */
  record TypedCase(
      String action, String scenario, String with, String holds, String last, String undone) {
    String runbookId() {
      return action.replace('.', '-');
    }

    String runbook() {
      return """
      runbook: %s
      title: Make one change
      category: cloud
      owner: "@platform-sre"
      target: account
      lock: it
      parameters:
        instance: { type: string, description: Where a step needs one }
      steps:
        - id: change
          gate: Change it (${params.instance})?
          action: %s
          with: { %s }
          %s
        - id: look
          action: aws.call
          with: { service: sts, operation: GetCallerIdentity }
          until: result.account == target.id
          within: 10m
        - { id: answered, assert: '%s', message: Another answer., on-failure: hold }
        - { id: stop, assert: steps.look.account == "", message: Undo it now., on-failure: hold }
      """
          .formatted(
              runbookId(),
              action,
              with,
              action.startsWith("aws.ssm.") ? "undo: { none: It stays. }" : "",
              holds.replace("it.", "steps.change."));
    }

    @Override
    public String toString() {
      return action;
    }
  }

  static final List<TypedCase> CASES =
      List.of(
          new TypedCase(
              "aws.ec2.isolate-instance",
              "compromised-instance",
              "instanceId: \"${params.instance}\", cutConnections: false",
              "it.changed",
              "ModifyNetworkInterfaceAttribute",
              "DeleteSecurityGroup"),
          new TypedCase(
              "aws.ec2.snapshot-set",
              "compromised-instance",
              "instanceId: \"${params.instance}\", incident: INC-1, lockDays: 90",
              "size(it.snapshots) == 2",
              "LockSnapshot",
              ""),
          new TypedCase(
              "aws.rds.restore",
              "damaged-database",
              "kind: instance, source: shop, name: shop-new",
              "it.endpoint.startsWith(\"shop-new.\")",
              "RestoreDBInstanceToPointInTime",
              ""),
          new TypedCase(
              "aws.rds.cut-over",
              "database-cut-over",
              "kind: instance, name: shop, replacement: shop-new, retired: shop-old",
              "it.endpoint == \"shop.rds.example\"",
              "ModifyDBInstance",
              "ModifyDBInstance"),
          new TypedCase(
              "aws.s3.restore-versions",
              "large-object",
              "bucket: shop-dumps, prefix: \"\", time: \"2020-01-02T00:00:00Z\", incident: INC-1",
              "it.ok && it.done == 1",
              "CompleteMultipartUpload",
              "DeleteObject"),
          new TypedCase(
              "aws.route53.shift",
              "weighted-records",
              "zoneId: Z0123456789, name: api.shop.example, from: { blue: 100, green: 0 },"
                  + " to: { blue: 0, green: 200 }, steps: [100], hold: 10s, alarms: [api-5xx]",
              "it.changed",
              "ChangeResourceRecordSets",
              "ChangeResourceRecordSets"),
          new TypedCase(
              "aws.ssm.run-command",
              "systems-manager",
              "document: Tasuki-PruneImages, instanceIds: [i-0123456789abcdef0]",
              "it.ok",
              "SendCommand",
              ""),
          new TypedCase(
              "aws.ssm.run-automation",
              "systems-manager",
              "document: AWSSupport-CollectEKSInstanceLogs, parameters: { EKSInstanceId: [i-0123456789abcdef0] }",
              "it.ok",
              "StartAutomationExecution",
              ""));

  private static final String ROLES =
      """
      accounts:
        prod:
          read: { role: "arn:aws:iam::123456789012:role/reads" }
          change: { role: "arn:aws:iam::123456789012:role/changes" }
          ssm-documents: [Tasuki-PruneImages]
      """;

  private static AwsRunsSandbox world;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    Path library = Files.createDirectory(folder.resolve("runbooks"));
    for (TypedCase one : CASES) {
      Files.writeString(library.resolve(one.runbookId() + ".yaml"), one.runbook());
    }
    Sandbox sandbox = TestingTasuki.prepare(folder.resolve("sandbox"));
    world = new AwsRunsSandbox(sandbox, sandbox.aws());
    Files.writeString(
        sandbox.configuration(),
        Files.readString(sandbox.configuration())
            .replace("runbooks: []", "runbooks: [" + Json.write(library.toString()) + "]")
            .replace("accounts:\n  prod:\n", ROLES));
    sandbox.startApplications();
  }

  @AfterAll
  static void stop() {
    world.sandbox().close();
  }

  @ParameterizedTest
  @FieldSource("CASES")
  void itChangesNothingBeforeItsApprovalThenAnswersAndIsUndone(TypedCase one) throws IOException {
    world.aws().reset();
    world
        .aws()
        .play(
            Resources.toString(
                Resources.getResource(FakeAws.class, "scenarios/" + one.scenario() + ".yaml"),
                UTF_8));
    String instance =
        world.aws().resource("made/instance").at("/Instances/0/InstanceId").asText("none");
    String run =
        ManualStart.execute(
            world.sandbox(), "prod", one.runbookId(), Map.of("instance", instance), "a trial");
    RunView asking =
        world
            .watch()
            .await(run, "asks", view -> !view.open().approvals().isEmpty() || standsStill(view));
    assertThat(asking.open().approvals()).as("%s", asking).hasSize(1);
    assertThat(changes()).isEmpty();

    world.watch().approve(run);

    RunView view = awaitStandstill(run);
    assertThat(view.open().held())
        .as("%s", view)
        .extracting(HeldStep::path)
        .containsExactly("stop");
    List<String> made = changes();
    assertThat(made).endsWith(one.last());
    world.order(run, view.open().held().getFirst(), WayOn.UNDO);
    view = awaitStandstill(run);
    if (!one.undone().isEmpty()) {
      assertThat(view.open().held())
          .as("%s", view)
          .extracting(HeldStep::code)
          .containsExactly(RunbookError.UNDO_ASKED.id());
      world.order(run, view.open().held().getFirst(), WayOn.RETRY);
      view = awaitStandstill(run);
    }
    assertThat(view.state().ended()).as("%s", view).isTrue();
    assertThat(changes().stream().skip(made.size()).reduce("", (_, later) -> later))
        .isEqualTo(one.undone());
  }

  private static RunView awaitStandstill(String run) {
    return world.watch().await(run, "is held or ends", TypedAwsRunsIT::standsStill);
  }

  private static boolean standsStill(RunView view) {
    return !view.open().held().isEmpty() || view.state().ended();
  }

  private static List<String> changes() {
    return world.aws().effects().effects().stream()
        .map(Effect::verb)
        .filter(verb -> !verb.equals("AssumeRole"))
        .toList();
  }
}
