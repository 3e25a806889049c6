package dev.tasuki.starter;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.JournalSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.keys.Keys;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.RunEntries;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.workflows.memory.MemoryWorkflow;
import dev.tasuki.workflows.memory.Remembered;
import dev.tasuki.workflows.run.RunOperations;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.client.WorkflowOptions;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A journal that outlives Temporal's database: each fixture is an empty Temporal. */
final class LostDatabaseTest {
  private static final SigningKeys KEY = SigningKeys.make("journal");
  private static final String SINCE = "2026-10-01T00:00:00Z";
  private static final String FIRING =
      new AlertPost().with("firing", "KubeNodeNotReady", "prod-a", "n1", SINCE).body();

  @TempDir Path folder;
  @AutoClose private final StarterFixture empty = StarterFixture.withWorker();
  private Path journal = Path.of("");

  @BeforeEach
  void makeJournal() throws IOException {
    journal = Files.createDirectory(folder.resolve("journal"));
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve("key"), KEY.privateText()),
        PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void anAlertThatStillFiresGetsOneNewRunOnAllStartersAndItsEndReachesThatRun() {
    String lost = lose(temporal -> alert(temporal, temporal.configuration()));

    JsonNode first = withStarter(empty, at -> alert(empty, at));
    String id = first.path("id").asText();
    journalStart(id);
    JsonNode repeat = withStarter(empty, at -> alert(empty, at));
    String over =
        new AlertPost().with("resolved", "KubeNodeNotReady", "prod-a", "n1", SINCE).body();
    var _ = withStarter(empty, at -> empty.alert(at, "am", over));

    assertThat(id).isNotEqualTo(lost).startsWith("node-replace:prod-a:");
    assertThat(first.path("state").asText()).isEqualTo("started");
    assertThat(repeat.path("id").asText()).isEqualTo(id);
    assertThat(repeat.path("state").asText()).isEqualTo("joined");
    assertThat(empty.signals(id)).contains(RunOperations.ALERT_RESOLVED);
  }

  @Test
  void aRepeatedIdempotencyKeyGetsANewIdAfterEachLossAndKeepsItWhileTheJournalIsAway()
      throws IOException {
    String first = lose(temporal -> keyed(temporal, temporal.configuration()));
    String second = lose(temporal -> withStarter(temporal, at -> keyed(temporal, at)));

    String third = withStarter(empty, at -> keyed(empty, at)).path("id").asText();
    Files.move(journal, folder.resolve("unmounted"));
    JsonNode repeat = withStarter(empty, at -> keyed(empty, at));

    assertThat(List.of(first, second, third)).doesNotHaveDuplicates();
    assertThat(repeat.path("id").asText()).isEqualTo(third);
    assertThat(repeat.path("joined").asBoolean()).isTrue();
  }

  @Test
  void aRunThatIsPastItsRetentionIsStillJoinedWhileItsAlertIsRemembered() {
    String forgotten = lose(temporal -> alert(temporal, temporal.configuration()));
    WorkflowOptions memory =
        WorkflowOptions.newBuilder()
            .setWorkflowId(MemoryWorkflow.idOf(forgotten))
            .setTaskQueue(TaskQueues.DEFAULT)
            .build();
    var _ =
        empty
            .client
            .newUntypedWorkflowStub(MemoryWorkflow.TYPE, memory)
            .start(new Remembered(Duration.ofDays(7), Optional.empty()));

    JsonNode repeat = withStarter(empty, at -> alert(empty, at));

    assertThat(repeat.path("id").asText()).isEqualTo(forgotten);
    assertThat(repeat.path("state").asText()).isEqualTo("joined");
  }

  /** Starts a run on a Temporal that is then gone, and journals it as its worker would. */
  private String lose(Function<StarterFixture, JsonNode> start) {
    try (StarterFixture temporal = StarterFixture.withWorker()) {
      String id = start.apply(temporal).path("id").asText();
      assertThat(id).isNotEmpty();
      journalStart(id);
      return id;
    }
  }

  private void journalStart(String run) {
    try (Journal writer =
        Journals.open("worker", journalled(empty), Secrets.of(Map.of()), InstantSource.system())) {
      writer.append(
          JournalEntry.of(RunEntries.START, StarterFixture.NOW, "", "", Map.of()).about(run, ""));
    }
  }

  private static JsonNode alert(StarterFixture temporal, TasukiConfiguration starter) {
    return StarterFixture.json(temporal.alert(starter, "am", FIRING)).path("runs").path(0);
  }

  private static JsonNode keyed(StarterFixture temporal, TasukiConfiguration starter) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder()
            .header("Idempotency-Key", "deploy-7")
            .POST(BodyPublishers.ofString(ApiTest.START));
    return StarterFixture.json(
        temporal.send(starter, request, "/api/v1/runs", Optional.of(StarterFixture.ALICE)));
  }

  /** Each time another starter, which knows only what Temporal and the journal have. */
  private <T> T withStarter(StarterFixture temporal, Function<TasukiConfiguration, T> use) {
    TasukiConfiguration configuration = journalled(temporal);
    try (StarterServer _ = StarterFixture.start(configuration)) {
      return use.apply(configuration);
    }
  }

  private TasukiConfiguration journalled(StarterFixture temporal) {
    TasukiConfiguration it = temporal.configuration();
    JournalSettings settings =
        new JournalSettings(
            new JournalSettings.InFolder(journal),
            Optional.of(
                new Keys.Signing(KEY.id(), new SecretReference("file:" + folder.resolve("key")))),
            new TreeMap<>(Map.of(KEY.id(), KEY.publicText())),
            true,
            Optional.empty());
    return new TasukiConfiguration(
        it.temporal(),
        it.links(),
        it.runbooks(),
        it.clusters(),
        it.accounts(),
        it.rings(),
        it.live(),
        it.slack(),
        it.pagerApi(),
        it.worker(),
        new TasukiConfiguration.Listen("127.0.0.1", Ports.free(), Ports.free()),
        it.evidence(),
        it.keys(),
        Optional.of(settings),
        it.language(),
        it.zone(),
        it.bundle(),
        it.freezes(),
        it.storms(),
        it.readiness(),
        it.pods(),
        it.systems(),
        it.probes(),
        it.outbound(),
        it.console(),
        it.maskedPatterns(),
        it.telemetry(),
        it.databases(),
        it.ownActions(),
        it.workflows(),
        Optional.empty());
  }
}
