package dev.tasuki.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.HistoryLines;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.process.Await;
import dev.tasuki.sandbox.process.ChildProcess;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A release works with a journal and encrypted histories, and is then replaced by this version.
 * {@link UpgradeIT} has runs in every state, from every release.
 */
final class StoredStateIT {
  private static final String FREEZES = "/api/v1/freezes";
  private static final String INCIDENTS = "/api/v1/incidents";
  private static final String FREEZE = "db-migration";

  /** What a worker knows of freezes may be so old, and nothing shows when it has heard. */
  private static final Duration FREEZE_TAKES_EFFECT = Duration.ofSeconds(5);

  /** The first release had no journal and no incidents; {@link UpgradeIT} covers its runs. */
  static List<Integer> formats() throws IOException {
    return ReleasedBuild.formats().stream().filter(format -> format > 1).toList();
  }

  @ParameterizedTest(name = "format {0}")
  @MethodSource("formats")
  void runsIncidentsFreezesAndTheJournalOfAReleaseGoOnAndVerify(
      int format, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    ReleasedBuild release = ReleasedBuild.fetch(format);
    SandboxOptions options = SandboxOptions.quiet(ReleasedBuild.HOME, folder.resolve("sandbox"));
    try (Sandbox sandbox = Sandbox.prepare(options.withNodes(30));
        TeamServers team = new TeamServers(folder.resolve("team"), sandbox, release)) {
      var _ = team.runbooks();
      team.addToKeys(HistoryLines.of(sandbox, Instant.now(), true, "history-1"));
      team.keepJournal();
      String config = team.configuration();
      ChildProcess worker = team.releasedWorker("released-worker");
      ChildProcess starter = team.releasedStarter("released-starter");

      Recovery finished = Recovery.ofSomeNode(sandbox);
      String finishedRun = finished.begin();
      finished.assertReplacedOnce(finished.awaitEnd(finishedRun));
      Recovery frozen = Recovery.ofSomeNode(sandbox);
      String frozenRun = frozen.alert();
      var _ = frozen.awaitApprovalRequest(frozenRun);
      Recovery asking = Recovery.ofSomeNode(sandbox);
      String askingRun = asking.alert();
      var _ = asking.awaitApprovalRequest(askingRun);
      freeze(sandbox, "declare");
      Await.pause(FREEZE_TAKES_EFFECT);
      String incident = openIncident(sandbox, "Checkout fails");
      command(sandbox, incident, "{\"type\":\"aware\",\"trigger\":\"personal-data\"}");
      JsonNode before = get(sandbox, INCIDENTS + "/" + incident);
      frozen.approve(frozenRun);
      var _ = frozen.await(frozenRun, "is held", view -> view.state() == RunState.HELD);
      String oldBundle = folder.resolve("old.zip").toString();
      var _ =
          release.tasuki("evidence", "export", finishedRun, "--config", config, "--out", oldBundle);
      String oldHead = release.tasuki("audit", "head", "--config", config).strip();

      TeamServers.stop(worker);
      TeamServers.stop(starter);
      var _ = team.worker("worker");
      var _ = team.starter("starter");

      assertThat(finished.awaitEnd(finishedRun).state()).isEqualTo(RunState.DONE);
      assertThat(get(sandbox, "/api/v1/switches").toString()).contains(FREEZE);
      asking.approve(askingRun);
      assertThat(
              asking
                  .await(askingRun, "is held", view -> !view.open().held().isEmpty())
                  .open()
                  .held())
          .allMatch(held -> held.code().equals(RunbookError.FROZEN.id()));
      asking.assertUntouched();
      frozen.assertUntouched();
      freeze(sandbox, "lift");
      frozen.assertReplacedOnce(frozen.awaitEnd(frozenRun));
      asking.assertReplacedOnce(asking.awaitEnd(askingRun));

      command(sandbox, incident, "{\"type\":\"news\",\"text\":\"Tasuki was upgraded\"}");
      JsonNode after = get(sandbox, INCIDENTS + "/" + incident);
      assertThat(before.findValue("log")).isNotEmpty();
      assertThat(after.findValue("log")).containsAll(before.findValue("log"));
      assertThat(after.toString()).contains("Tasuki was upgraded");
      assertThat(after.findValue("duties")).hasSameSizeAs(before.findValue("duties"));
      assertThat(finalReportDue(after))
          .as("the end of day 30 in Tokyo; format 2 counted 720 hours")
          .isEqualTo(
              format == 2 ? endOfTheDayBefore(finalReportDue(before)) : finalReportDue(before));
      assertThat(incident).endsWith("-0001");
      assertThat(openIncident(sandbox, "Search is slow")).endsWith("-0002");

      assertThat(tasuki("audit", "verify", "--config", config, "--pin", oldHead))
          .contains("Intact");
      String newBundle = folder.resolve("new.zip").toString();
      var _ = tasuki("evidence", "export", frozenRun, "--config", config, "--out", newBundle);
      for (String bundle : List.of(oldBundle, newBundle)) {
        assertThat(tasuki("evidence", "verify", bundle)).contains("from its start to its end");
      }
    }
  }

  private static Instant endOfTheDayBefore(Instant time) {
    return time.atZone(ZoneId.of("Asia/Tokyo"))
        .truncatedTo(ChronoUnit.DAYS)
        .minusSeconds(1)
        .toInstant();
  }

  private static Instant finalReportDue(JsonNode incident) {
    return incident
        .findValue("duties")
        .valueStream()
        .filter(clock -> clock.at("/duty/name").asText().equals("appi-final"))
        .map(clock -> Instant.parse(clock.path("deadline").asText()))
        .findFirst()
        .orElseThrow();
  }

  private static void freeze(Sandbox sandbox, String action) {
    var _ =
        post(
            sandbox,
            FREEZES,
            """
            {"action": "%s", "name": "%s", "targets": ["prod-a"], "approvers": ["@sre-oncall"],
             "reason": "the database moves", "clickId": "%s"}
            """
                .formatted(action, FREEZE, UUID.randomUUID()));
  }

  private static String openIncident(Sandbox sandbox, String title) {
    String body =
        """
        {"opening": {"title": "%s", "severity": "SEV3"}, "clickId": "%s"}
        """
            .formatted(title, UUID.randomUUID());
    return post(sandbox, INCIDENTS, body).path("id").asText();
  }

  private static void command(Sandbox sandbox, String incident, String command) {
    String body = "{\"command\": %s, \"clickId\": \"%s\"}".formatted(command, UUID.randomUUID());
    var _ = post(sandbox, INCIDENTS + "/" + incident + "/commands", body);
  }

  private static JsonNode get(Sandbox sandbox, String path) {
    return answered(() -> sandbox.api().get(path, sandbox.person(DemoPerson.HANAKO)));
  }

  private static JsonNode post(Sandbox sandbox, String path, String body) {
    return answered(() -> sandbox.api().post(path, sandbox.person(DemoPerson.HANAKO), body));
  }

  /** Repeats a request while Temporal still offers the work to a worker that has stopped. */
  private static JsonNode answered(Supplier<StarterApi.Answer> request) {
    AtomicReference<StarterApi.Answer> last = new AtomicReference<>();
    var _ =
        Await.until(
            Duration.ofMinutes(2), () -> last.updateAndGet(_ -> request.get()).status() != 503);
    assertThat(last.get().status()).as(last.get().body()).isBetween(200, 299);
    return Json.read(last.get().body(), JsonNode.class);
  }

  private static String tasuki(String... arguments) {
    Cli.Said said = Cli.run(List.of(arguments));
    assertThat(said.code()).as(said.text()).isZero();
    return said.text();
  }
}
