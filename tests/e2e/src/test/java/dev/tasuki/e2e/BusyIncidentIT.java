package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.ListedIncident;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.TemporalServer;
import dev.tasuki.protocol.incident.IncidentAccess;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.UsedIds;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.worker.incident.IncidentsOfRuns;
import dev.tasuki.worker.incident.WorkerIncidentActivities;
import dev.tasuki.workflows.history.HistoryProtection;
import dev.tasuki.workflows.incident.IncidentWorkflow;
import dev.tasuki.workflows.incident.LedIncident;
import dev.tasuki.workflows.namespace.IncidentClient;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerFactoryOptions;
import io.temporal.worker.WorkerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A restricted incident on the real server, with encrypted histories. Commands arrive from several
 * threads while its history is begun anew again and again, and while its worker is exchanged.
 */
@OnlyInLongSuite
@Tag(LongSuite.INCIDENTS)
final class BusyIncidentIT {
  private static final SigningKeys KEYS = SigningKeys.make("starter-1");
  private static final Duration PATIENCE = Duration.ofMinutes(4);
  private static final RunReference RUN = new RunReference("triage:none:abc", "first", "triage");
  private static final int SHORT_HISTORY = 60;
  private static final int FACTS = 20;

  private final HistoryKey key = new HistoryKey("h1", HistoryKey.newText(), Optional.empty());
  private final List<String> unproven = new CopyOnWriteArrayList<>();
  private final HistoryProtection protection =
      new HistoryProtection(
          Optional.of(new HistoryKeys(key, List.of(key), Optional.of(Instant.EPOCH))),
          Optional.empty(),
          InstantSource.system(),
          (_, why) -> unproven.add(String.valueOf(why.getMessage())));
  private final Map<String, JournalEntry> journalled = new ConcurrentHashMap<>();

  @TempDir Path folder;

  @Test
  void eachCommandCountsOnceAndTheJournalHasOnlyDigests() throws IOException {
    TemporalServer.Options options =
        new TemporalServer.Options(
            new ToolsCache(TestingTasuki.home(), System.getenv(), _ -> {}, Locale.ENGLISH)
                .fetch()
                .temporal(),
            folder.resolve("temporal.db"),
            folder.resolve("temporal.log"),
            Ports.free(),
            Ports.free(),
            0);
    try (ChildProcess _ = TemporalServer.start(options)) {
      WorkflowServiceStubs stubs =
          WorkflowServiceStubs.newServiceStubs(
              WorkflowServiceStubsOptions.newBuilder()
                  .setSystemInfoTimeout(Duration.ofMinutes(1))
                  .setTarget(options.address())
                  .build());
      List<WorkerFactory> workers = new ArrayList<>();
      try {
        play(WorkflowClient.newInstance(stubs, protection.clientOptions().build()), workers);
      } finally {
        workers.forEach(WorkerFactory::shutdownNow);
        stubs.shutdownNow();
      }
    }
  }

  private void play(WorkflowClient client, List<WorkerFactory> workers) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            "people: { members: { chie: {} }, groups: { \"@csirt\": [chie] } }");
    IncidentAccess access =
        new IncidentsOfRuns(
            client,
            ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow(),
            UsedIds.NONE,
            InstantSource.system(),
            ForkJoinPool.commonPool());
    workers.add(work(client));
    IncidentOpening opening =
        new IncidentOpening(
            "A key has leaked",
            "",
            List.of(),
            IncidentSeverity.SEV4,
            "",
            true,
            "@csirt",
            false,
            Optional.empty());
    String id = repeated(() -> access.open(RUN, opening, "open"));

    List<CompletableFuture<List<String>>> senders =
        Stream.of("a", "b", "c")
            .map(sender -> Await.beside(() -> send(access, id, sender)))
            .toList();
    for (int entries : List.of(15, 35)) {
      assertThat(
              Await.until(
                  PATIENCE, () -> repeated(() -> access.view(RUN, id)).revision() > entries))
          .isTrue();
      workers.getLast().shutdownNow();
      workers.add(work(client));
    }
    List<String> sent = senders.stream().flatMap(sender -> Await.result(sender).stream()).toList();

    IncidentView view = repeated(() -> access.view(RUN, id));
    assertThat(view.log())
        .filteredOn(entry -> entry.kind() == IncidentEntry.Kind.FACT)
        .extracting(IncidentEntry::text)
        .containsExactlyInAnyOrderElementsOf(sent);
    assertThat(Await.until(PATIENCE, () -> journalled.size() >= view.revision())).isTrue();
    assertThat(Json.write(journalled)).doesNotContain(id, "secret", "triage");
    IncidentClient incidents = new IncidentClient(client);
    assertThat(incidents.describe(IncidentWorkflow.idOf(id)).map(IncidentClient::restrictedTo))
        .contains("@csirt");
    assertThat(
            client
                .fetchHistory(IncidentWorkflow.idOf(id))
                .getEvents()
                .getFirst()
                .getWorkflowExecutionStartedEventAttributes()
                .getContinuedExecutionRunId())
        .isNotEmpty();
    assertThatThrownBy(
            () -> repeated(() -> access.view(new RunReference("other:none:abc", "x", "other"), id)))
        .hasMessageStartingWith("no incident");
    assertThatThrownBy(
            () -> repeated(() -> access.order(RUN, id, new IncidentCommand.Take(""), "take")))
        .hasMessage("only a person may do this");

    IncidentOpening known =
        new IncidentOpening(
            "Slow", "", List.of(), IncidentSeverity.SEV4, "", false, "", false, Optional.empty());
    String second = repeated(() -> access.open(RUN, known, "second"));
    assertThat(incidents.listed())
        .extracting(ListedIncident::id)
        .containsExactlyInAnyOrder(id, second);
    assertThat(incidents.joinable("prod-a", "")).isEmpty();
    assertThat(unproven).isEmpty();
  }

  private static List<String> send(IncidentAccess access, String id, String sender) {
    List<String> texts =
        IntStream.range(0, FACTS).mapToObj(number -> "secret " + sender + number).toList();
    for (String text : texts) {
      var _ =
          repeated(
              () -> access.order(RUN, id, new IncidentCommand.Fact(text, Optional.empty()), text));
    }
    return texts;
  }

  /** As a step is repeated after a passing failure. */
  private static <T> T repeated(Supplier<T> call) {
    for (int attempt = 1; ; attempt++) {
      try {
        return call.get();
      } catch (RunbookException e) {
        if (!e.error().category().passing() || attempt == 10) {
          throw e;
        }
      }
    }
  }

  private WorkerFactory work(WorkflowClient client) {
    WorkerFactory factory =
        WorkerFactory.newInstance(
            client,
            WorkerFactoryOptions.newBuilder()
                .setWorkerInterceptors(protection.workerInterceptors())
                .build());
    Worker worker =
        factory.newWorker(
            TaskQueues.DEFAULT,
            WorkerOptions.newBuilder().setDefaultDeadlockDetectionTimeout(9_000).build());
    LedIncident.register(worker, KEYS.verifier(), SHORT_HISTORY);
    worker.registerActivitiesImplementations(
        new WorkerIncidentActivities(client, new KeptJournal()));
    factory.start();
    return factory;
  }

  private final class KeptJournal implements Journal {
    @Override
    public void append(List<JournalEntry> entries) {
      entries.forEach(entry -> journalled.put(entry.id(), entry));
    }

    @Override
    public CompletableFuture<Void> report(JournalEntry entry) {
      append(entry);
      return CompletableFuture.allOf();
    }
  }
}
