package dev.tasuki.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.StandingApi;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * A standing approval that has been used once, and a schedule that a user has paused.
 *
 * @param approval its id
 */
record UnattendedRuns(String approval) {
  /** The first format with standing approvals. */
  static final int FORMAT = 6;

  /** The line under {@code policy} that allows the approval. */
  static final String POLICY = "standing: [{ runbooks: [flags-unattended], targets: [prod-a] }]";

  private static final String RUNBOOK = "flags-unattended";
  private static final String REASON = "the flags are being renamed";

  static void install(TeamServers team) throws IOException {
    String name = RUNBOOK + ".yaml";
    Files.writeString(team.runbooks().resolve(name), ResourceText.of(UnattendedRuns.class, name));
  }

  static UnattendedRuns begin(Sandbox sandbox, FlagService flags, Instant now) {
    String approval =
        new StandingApi(sandbox)
            .granted(
                Map.of(
                    "from", RUNBOOK,
                    "target", "prod-a",
                    "integration", "main",
                    "alerts", "FlagOff",
                    "parameters", Map.of("flag", "before,after")));
    assertUnattended(sandbox, flags, "before", now);
    awaitSchedule(sandbox, "active");
    new TeamRequests(sandbox).pauseSchedule(schedule(sandbox).path("id").asText(), true, REASON);
    awaitSchedule(sandbox, "paused");
    return new UnattendedRuns(approval);
  }

  /** The approval covers another run, and the pause lasts until a user ends it. */
  void finish(Sandbox sandbox, FlagService flags, Instant now) {
    assertThat(
            Await.until(
                Duration.ofMinutes(1),
                () ->
                    Json.write(new StandingApi(sandbox).show(approval))
                        .contains("the plug-in flags")))
        .as("the upgrade binds it to today's places")
        .isTrue();
    StandingApi standing = new StandingApi(sandbox);
    assertThat(standing.show(approval).state()).isEqualTo(StandingJudge.State.ACTIVE);
    assertUnattended(sandbox, flags, "after", now);
    assertThat(standing.show(approval).timesUsed()).isEqualTo(2);
    standing.revoke(approval);

    awaitSchedule(sandbox, "paused");
    JsonNode paused = schedule(sandbox);
    assertThat(paused.path("note").asText()).contains(REASON);
    new TeamRequests(sandbox).pauseSchedule(paused.path("id").asText(), false, "they are renamed");
    awaitSchedule(sandbox, "active");
  }

  private static void assertUnattended(
      Sandbox sandbox, FlagService flags, String flag, Instant now) {
    String run =
        sandbox
            .sendAlert(
                """
                { "version": "4", "status": "firing", "alerts": [{
                    "status": "firing", "startsAt": "%s", "annotations": {},
                    "labels": { "alertname": "FlagOff", "cluster": "prod-a", "flag": "%s" } }] }
                """
                    .formatted(now, flag))
            .runs()
            .getFirst();
    assertThat(Recovery.watching(sandbox).awaitEnd(run).state()).isEqualTo(RunState.DONE);
    assertThat(flags.history(flag)).isEqualTo("on");
  }

  private static void awaitSchedule(Sandbox sandbox, String state) {
    var _ =
        Await.until(
            Duration.ofMinutes(2), () -> schedule(sandbox).path("state").asText().equals(state));
    assertThat(schedule(sandbox).path("state").asText()).isEqualTo(state);
  }

  private static JsonNode schedule(Sandbox sandbox) {
    return new TeamRequests(sandbox)
        .schedules()
        .valueStream()
        .filter(schedule -> schedule.path("runbook").asText().equals(RUNBOOK))
        .findFirst()
        .orElseThrow();
  }
}
