package dev.tasuki.e2e;

import static dev.tasuki.e2e.UnattendedSandbox.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.ScheduleSummary.State;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.schedules.ScheduleClient;
import io.temporal.client.schedules.ScheduleClientOptions;
import io.temporal.client.schedules.ScheduleHandle;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pause of a schedule does not depend on what a real Temporal server remembers. */
@Tag(LongSuite.INCIDENTS)
final class SchedulePausesIT {
  private static final String PREFIX = "tasuki-schedule:";

  /** The zones all mean UTC, and tell the schedules apart. */
  private static final String EDITED = "Etc/UTC";

  private static final String PAUSED_IN_TEMPORAL = "Etc/GMT";
  private static final String REMOVED = "Zulu";
  private static final String UNTOUCHED = "Universal";

  private final Path runbook;
  private final LocalTime due = LocalTime.now(ZoneOffset.UTC).minusMinutes(10);
  @AutoClose private final Sandbox sandbox;

  @AutoClose("shutdownNow")
  private final WorkflowServiceStubs temporal;

  SchedulePausesIT(@TempDir Path folder) throws IOException {
    sandbox = TestingTasuki.prepare(folder.resolve("sandbox"));
    runbook = OwnRunbook.runbooksIn(folder, sandbox).resolve("nightly.yaml");
    // Otherwise the journal would hold every start while it is away, whatever it says of pauses.
    sandbox.configure(yaml -> yaml.replace("journal: { ", "journal: { when-away: go-on, "));
    temporal =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder()
                .setSystemInfoTimeout(Duration.ofMinutes(1))
                .setTarget(sandbox.temporalAddress())
                .build());
  }

  @Test
  void aPauseLastsUntilAMemberEndsIt() throws IOException {
    write(
        trigger(EDITED, 1),
        trigger(PAUSED_IN_TEMPORAL, 2),
        trigger(REMOVED, 3),
        trigger(UNTOUCHED, 4));
    sandbox.startApplications();
    var _ = await(this::schedules, all -> all.stream().allMatch(it -> it.state() == State.ACTIVE));
    Cli hanako = new Cli(sandbox, DemoPerson.HANAKO);
    hanako.say("schedules", "pause", in(EDITED).id(), "--reason=moving");
    hanako.say("schedules", "pause", in(REMOVED).id(), "--reason=obsolete");
    handle(in(PAUSED_IN_TEMPORAL)).pause("taro: from before the journal");

    handle(in(EDITED)).unpause();
    assertPaused(EDITED, "hanako: moving");

    ScheduleHandle removed = handle(in(REMOVED));
    write(trigger(EDITED, 1), trigger(PAUSED_IN_TEMPORAL, 2), trigger(UNTOUCHED, 4));
    hanako.say("reload");
    var _ = await(removed::describe, it -> it.getInfo().getNextActionTimes().isEmpty());

    List<ScheduleSummary> before = schedules();
    sandbox.endApplications();
    before.forEach(it -> handle(it).delete());
    removed.delete();
    write(trigger(EDITED, 5), trigger(PAUSED_IN_TEMPORAL, 2), trigger(UNTOUCHED, 4));
    sandbox.startApplications();
    assertThat(await(() -> in(UNTOUCHED).state(), it -> it != State.PENDING))
        .isEqualTo(State.ACTIVE);
    assertPaused(EDITED, "hanako: moving");
    assertPaused(PAUSED_IN_TEMPORAL, "taro: from before the journal");

    hanako.say("schedules", "resume", in(EDITED).id(), "--reason=moved");
    assertThat(wake(in(EDITED)).getResult(String.class)).startsWith("nightly:");

    nothingStartsWhileTheJournalIsAway();
  }

  private void nothingStartsWhileTheJournalIsAway() throws IOException {
    Path journal = sandbox.folder().resolve("journal");
    Path away = Files.move(journal, journal.resolveSibling("away"));
    assertThat(in(UNTOUCHED).state()).isEqualTo(State.REFUSED);
    assertThat(in(UNTOUCHED).noteText().english()).contains("journal");
    WorkflowStub waking = wake(in(UNTOUCHED));
    var _ =
        await(
            () -> waking.describe().getRawDescription().getPendingActivitiesList(),
            all ->
                all.stream()
                    .anyMatch(it ->
                        it.getAttempt() > 1
                            && it.getActivityType().getName().equals("tasuki.schedule.start")));

    Files.move(away, journal);
    assertThat(waking.getResult(String.class)).startsWith("nightly:");
  }

  private void assertPaused(String zone, String note) {
    ScheduleSummary schedule = in(zone);
    assertThat(schedule.state()).isEqualTo(State.PAUSED);
    assertThat(schedule.noteText().english()).isEqualTo(note);
    assertThat(wake(schedule).getResult(String.class)).isEmpty();
  }

  private String trigger(String zone, int days) {
    return "{ source: schedule, cron: \"%d %d * * *\", zone: %s, with: { days: %d } }"
        .formatted(due.getMinute(), due.getHour(), zone, days);
  }

  private void write(String... triggers) throws IOException {
    Files.writeString(
        runbook,
        """
        runbook: nightly
        owner: "@sre-oncall"
        parameters: { days: { type: int } }
        triggers: [%s]
        steps: [{ assert: params.days > 0, message: No days. }]
        """
            .formatted(String.join(", ", triggers)));
  }

  private List<ScheduleSummary> schedules() {
    StarterApi.Answer answer =
        sandbox.api().get("/api/v1/schedules", sandbox.person(DemoPerson.HANAKO));
    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    return List.of(Json.read(answer.body(), ScheduleSummary[].class));
  }

  private ScheduleSummary in(String zone) {
    return schedules().stream().filter(it -> it.zone().equals(zone)).findFirst().orElseThrow();
  }

  private ScheduleHandle handle(ScheduleSummary schedule) {
    return ScheduleClient.newInstance(
            temporal, ScheduleClientOptions.newBuilder().setNamespace(sandbox.namespace()).build())
        .getHandle(PREFIX + schedule.id());
  }

  /** Starts what the schedule starts at its times. The result is the id of the run, if any. */
  private WorkflowStub wake(ScheduleSummary schedule) {
    WorkflowStub stub =
        WorkflowClient.newInstance(
                temporal,
                ClearText.of(sandbox.configuration())
                    .protection()
                    .clientOptions()
                    .setNamespace(sandbox.namespace())
                    .build())
            .newUntypedWorkflowStub(
                "tasuki-schedule",
                WorkflowOptions.newBuilder()
                    .setTaskQueue(TaskQueues.STARTER)
                    .setWorkflowId(PREFIX + schedule.id())
                    .build());
    stub.start();
    return stub;
  }
}
