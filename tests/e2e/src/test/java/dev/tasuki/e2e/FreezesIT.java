package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.FreezeRequest;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What a freeze promises, on real parts, counted at fakes. */
@WithSandbox
final class FreezesIT {
  private static final String DECLARED = "db-migration";
  private static final String CALENDAR = "year-end";

  private static StarterApi.Answer turn(Sandbox sandbox, String action) {
    return sandbox
        .api()
        .post(
            "/api/v1/freezes",
            sandbox.person("taro"),
            Json.write(
                new FreezeRequest(
                    action,
                    DECLARED,
                    List.of(sandbox.clusterName()),
                    List.of(),
                    Optional.empty(),
                    List.of(DemoPerson.ON_CALL),
                    "the database moves",
                    UUID.randomUUID().toString())));
  }

  private static HeldStep awaitFrozen(Recovery recovery, String run, int revision) {
    return recovery
        .await(
            run,
            "is held by a freeze",
            view ->
                view.open().held().stream()
                    .anyMatch(held -> frozen(held) && held.revision() >= revision))
        .open()
        .held()
        .getFirst();
  }

  private static HeldStep awaitUnknown(Recovery recovery, String run) {
    return recovery
        .await(
            run,
            "asks what the drain did",
            view -> view.open().held().stream().anyMatch(held -> held.unknown() && !frozen(held)))
        .open()
        .held()
        .getFirst();
  }

  private static boolean frozen(HeldStep held) {
    return held.code().equals(RunbookError.FROZEN.id());
  }

  @Test
  void aDeclaredFreezeCatchesARunThatWaitedOutlivesEverythingAndItsApproversLetStepsPass(
      Sandbox sandbox) {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.alert();
    var _ = recovery.awaitApprovalRequest(run);
    Recovery.done(turn(sandbox, "declare"));
    // What a worker knows of switches may be seconds old; one that begins knows all.
    sandbox.startAsProcess(Application.WORKER, Application.STARTER);
    recovery.approve(run);
    HeldStep first = awaitFrozen(recovery, run, 1);
    assertThat(first.path()).isEqualTo("cordon");
    assertThat(first.ways()).contains(WayOn.PASS);
    recovery.assertUntouched();
    assertShown(sandbox, run, DECLARED, "taro");

    sandbox.killWorker();
    sandbox.killStarter();
    sandbox.killTemporal();
    sandbox.startTemporal();
    sandbox.startApplications();
    // Temporal asks the dead worker first, so that one look may come to nothing.
    HeldStep still = awaitFrozen(recovery, run, 1);
    assertShown(sandbox, run, DECLARED, "taro");
    Recovery.done(recovery.order(run, "hanako", still, WayOn.RETRY));
    HeldStep again = awaitFrozen(recovery, run, 2);
    recovery.assertUntouched();

    assertThat(recovery.order(run, "jiro", again, WayOn.PASS).body())
        .contains(RunbookError.NOT_APPROVER.id());
    Recovery.done(recovery.order(run, "hanako", again, WayOn.PASS));
    HeldStep next =
        recovery
            .await(
                run,
                "is held at the next change",
                view ->
                    view.open().held().stream()
                        .anyMatch(h -> frozen(h) && h.path().equals("drain")))
            .open()
            .held()
            .getFirst();
    assertThat(next.path()).as("a pass is of one step").isEqualTo("drain");
    assertThat(recovery.cordons()).isEqualTo(1);
    assertThat(recovery.evictions()).isEmpty();

    Recovery.done(turn(sandbox, "lift"));
    recovery.assertReplacedOnce(recovery.awaitEnd(run));
    assertThat(new Cli(sandbox, "hanako").say("freezes")).doesNotContain(DECLARED);
  }

  /** Where users look. */
  private static void assertShown(Sandbox sandbox, String run, String freeze, String by) {
    Cli cli = new Cli(sandbox, "hanako");
    assertThat(cli.say("freezes")).contains(freeze, by, sandbox.clusterName(), DemoPerson.ON_CALL);
    assertThat(cli.show(run)).contains(freeze, RunbookError.FROZEN.id());
  }

  @Test
  void aFreezeOfTheCalendarHoldsADrainMidwayAndDoesNotStopItsUndo(Sandbox sandbox)
      throws Exception {
    sandbox.startAsProcess(Application.WORKER);
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.beginBlocked();
    Path configuration = sandbox.configuration();
    String before = Files.readString(configuration);
    try {
      sandbox.killWorker();
      restartWith(sandbox, before + calendar(sandbox));
      sandbox.allowEvictions();
      assertThat(awaitFrozen(recovery, run, 1).path()).isEqualTo("drain");
      assertShown(sandbox, run, CALENDAR, "tasuki.yml");
      assertThat(recovery.evictions()).isEmpty();
      assertThat(recovery.schedulable()).isFalse();
      recovery.abort(run);
      // Stopped midway it may have evicted something: a person says what, before anything is
      // undone.
      HeldStep midway = awaitUnknown(recovery, run);
      Recovery.done(recovery.order(run, "hanako", midway, WayOn.SKIP));
      assertThat(recovery.awaitEnd(run).state()).isEqualTo(RunState.ABORTED);
      assertThat(recovery.schedulable()).as("the cordon is taken back").isTrue();
      assertThat(recovery.evictions()).isEmpty();
    } finally {
      restartWith(sandbox, before);
    }
  }

  private static String calendar(Sandbox sandbox) {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    return """
    freezes:
      %s: { from: %s, until: %s, targets: [%s], approvers: ["%s"], reason: Year-end trade }
    """
        .formatted(
            CALENDAR,
            now.minus(Duration.ofHours(1)),
            now.plus(Duration.ofHours(1)),
            sandbox.clusterName(),
            DemoPerson.ON_CALL);
  }

  private static void restartWith(Sandbox sandbox, String configuration) throws IOException {
    sandbox.endApplications();
    Files.writeString(sandbox.configuration(), configuration);
    sandbox.startApplications();
  }
}
