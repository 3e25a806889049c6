package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.aws.AwsRequest;
import dev.tasuki.sandbox.aws.FakeAws;
import dev.tasuki.sandbox.aws.wire.WireModels;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.tools.Tools;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs in an account with roles and limits, on a real Temporal server, over a killed worker. */
@OnlyInLongSuite
@Tag(LongSuite.AWS)
final class AccountLimitsIT {

  private static String runbook(String steps) {
    return """
    runbook: reboot
    title: Help slow databases
    category: cloud
    owner: "@platform-sre"
    target: account
    lock: databases
    steps:
    %s  - id: look
        action: aws.call
        with: { service: sts, operation: GetCallerIdentity }
        until: result.account == target.id
        within: 1m
    """
        .formatted(steps);
  }

  private static final String STEP =
      """
        - id: %1$s
          gate: Reboot it?
          action: aws.call
          with: { service: rds, operation: RebootDBInstance, params: { dbInstanceIdentifier: %1$s } }
          undo: { none: A reboot passes. }
      """;

  private static String account(String owner, String endpoint, Path secrets) {
    return """
    accounts:
      limited:
        id: "210987654321"
        owner: "%s"
        regions: [eu-west-1]
        endpoint: "%s"
        access-key-id: "file:%3$s/aws-key-id"
        secret-access-key: "file:%3$s/aws-secret-key"
        read: { role: "arn:aws:iam::210987654321:role/reads" }
        change: { role: "arn:aws:iam::210987654321:role/changes" }
        targets-per-run: 2
    """
        .formatted(owner, endpoint, secrets);
  }

  private static final String GROW =
      """
        - id: grow
          gate: Grow it?
          action: aws.ec2.grow-volume
          with: { volumeId: vol-0123456789abcdef0, sizeGiB: 200 }
          undo: { none: A volume never shrinks. }
      """;

  private final Path library;
  @AutoClose private final Sandbox sandbox;
  @AutoClose private final FakeAws aws;
  private final Recovery watch;

  AccountLimitsIT(@TempDir Path folder) throws IOException {
    Tools tools = TestingTasuki.tools().fetch();
    aws = FakeAws.alone(WireModels.of(tools), "eu-west-1");
    sandbox =
        Sandbox.prepare(SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("sandbox")));
    library = OwnRunbook.runbooksIn(folder, sandbox);
    watch = Recovery.watching(sandbox);
  }

  private String start(String steps) throws IOException {
    Files.writeString(library.resolve("reboot.yaml"), runbook(steps));
    sandbox.configure(yaml ->
        yaml.replace(
            "accounts:\n",
            account(
                DemoPerson.ON_CALL,
                aws.url(),
                Objects.requireNonNull(sandbox.tokenFile(DemoPerson.HANAKO).getParent()))));
    sandbox.startApplications();
    return ManualStart.execute(sandbox, "limited", "reboot", Map.of(), "they are slow at night");
  }

  @Test
  void aNewWorkerRefusesTheTargetOverTheLimitBeforeAnybodyIsAsked() throws IOException {
    aws.play("answers: [{ operation: 'rds:*', fill: true }]");
    String run = start(STEP.formatted("one") + STEP.formatted("two") + STEP.formatted("three"));

    watch.approve(run);
    var _ = watch.await(run, "asks again", view -> asksAt("two", view));
    sandbox.killWorker();
    sandbox.startWorker();
    watch.approve(run);
    RunView last =
        watch.await(run, "stops", view -> !view.open().held().isEmpty() || asksAt("three", view));

    assertThat(last.open().approvals()).isEmpty();
    assertThat(last.open().held().getFirst().why()).contains("makes 3 targets", "allows 2");
    assertThat(aws.requests())
        .filteredOn(request -> request.action().equals("RebootDBInstance"))
        .hasSize(2);
    assertThat(aws.requests())
        .map(request -> request.parameters().path("SourceIdentity").asText())
        .contains("approved-by=hanako");
  }

  @Test
  void aNewWorkerFinishesATypedActionWithoutASecondChange() throws IOException {
    aws.play(ResourceText.of(FakeAws.class, "scenarios/full-volume.yaml"));
    Predicate<AwsRequest> grows =
        request -> request.action().equals("ModifyVolume") && !request.parameters().has("DryRun");
    Barrier answer = aws.hold(grows, Moment.AFTER_EFFECT);
    String run = start(GROW);

    watch.approve(run);
    answer.awaitReached(Duration.ofMinutes(1));
    sandbox.killWorker();
    answer.drop();
    sandbox.startWorker();
    RunView end =
        watch.await(run, "ends", view -> view.state().ended() || !view.open().held().isEmpty());

    assertThat(end.state()).as("%s", end).isEqualTo(RunState.DONE);
    assertThat(end.changes()).hasSize(1);
    assertThat(aws.requests()).filteredOn(grows).hasSize(1);
  }

  private static boolean asksAt(String gate, RunView view) {
    return view.open().approvals().stream().anyMatch(approval -> approval.gate().equals(gate));
  }
}
