package dev.tasuki.e2e.fixes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.catalogue.kubernetes.diagnosis.Offer;
import dev.tasuki.catalogue.kubernetes.fixes.TeamRow;
import dev.tasuki.diagnosis.Diagnoser;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.RunbookTestAlert;
import dev.tasuki.runbook.trigger.AlertPlace;
import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.runbook.trigger.TriggerMatcher;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.slack.run.RunMessage;
import dev.tasuki.starter.agent.RunForAgents;
import dev.tasuki.values.json.Json;
import dev.tasuki.worker.diagnosis.SnapshotCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * However responders come to a fault that was recorded on real kubelets, they are offered the same
 * fix.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class EveryEntryAgreesTest {
  private static final Path RECORDED =
      Path.of(
          System.getProperty("tasuki.home"), "libs/diagnosis/src/test/resources/faults/recorded");
  private static final String DIAGNOSE = "workload-diagnose";

  /**
   * The fixes of workload-diagnose that an alert's runbook makes too, and so may offer to make
   * itself.
   */
  private static final Map<Fix.Action, List<String>> ALSO_MADE_BY =
      Map.of(
          Fix.Action.ROLL_BACK, List.of("pod-crashloop-recover", "release-rollback"),
          Fix.Action.RESTART, List.of("pod-crashloop-recover"),
          Fix.Action.RAISE_MEMORY, List.of("pod-oom-eviction-recover"),
          Fix.Action.RAISE_QUOTA, List.of("pod-pending-resolve"));

  private final SortedMap<String, CheckedRunbook> shipped =
      Library.load(List.of(), StandardCatalogue.get()).runbooks();
  private final Map<String, PinnedRunbook> pinned = new HashMap<>();
  private final RecordedCluster cluster = new RecordedCluster();

  private record Entry(String runbook, Map<String, ?> parameters) {}

  EveryEntryAgreesTest() throws IOException {}

  @AfterAll
  void stop() {
    cluster.close();
  }

  static List<String> faults() throws IOException {
    try (Stream<Path> files = Files.list(RECORDED)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".broken.json.gz"))
          .map(name -> name.substring(0, name.indexOf('.')))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("faults")
  void alertsTheCommandLineAndEveryFrontEndNameTheFixOfTheTable(String fault, @TempDir Path folder)
      throws IOException {
    Snapshot snapshot = recording(fault + ".broken");
    Offer offer = assertEntriesAgree(snapshot, List.of());

    assertThat(SnapshotCommand.diagnose(snapshot, folder.resolve("snapshot.json")))
        .contains(
            offer.runbook().isEmpty() ? "No runbook is offered" : "Runbook: " + offer.runbook());
  }

  @ParameterizedTest
  @CsvSource({
    "release-crashes,pod-crashloop-recover",
    "readiness-probe,release-rollback",
    "memory-limit,pod-oom-eviction-recover",
    "quota,pod-pending-resolve",
    "image-missing,image-pull-recover",
    "job-deadline,batch-rerun"
  })
  void aRowOfTheTeamComesFirstInEveryEntry(String fault, String alerted) throws IOException {
    Snapshot snapshot = recording(fault + ".broken");
    TeamRow row =
        new TeamRow(
            List.of(CauseKind.values()),
            List.of(),
            "shop-repair",
            Map.of("object", "${cause.object}"));

    assertThat(entries(snapshot)).extracting(Entry::runbook).contains(alerted);
    assertThat(assertEntriesAgree(snapshot, List.of(row)).runbook()).isEqualTo("shop-repair");
  }

  @ParameterizedTest
  @CsvSource({
    "release-crashes,argocd,gitops-fix",
    "memory-limit,flux,gitops-fix",
    "quota,argocd,gitops-fix",
    "image-missing,flux,gitops-fix",
    "memory-limit,controller,''",
    "release-crashes,helm,workload-diagnose"
  })
  void everyEntryHeedsWhoControlsTheObject(String fault, String tool, String runbook)
      throws IOException {
    Snapshot snapshot = recording(fault + ".broken");
    for (ApiObject object : snapshot.objects()) {
      object
          .json()
          .withObject("/" + ApiObject.MANAGED_BY)
          .put("tool", tool)
          .put("name", "shop")
          .put("namespace", "");
    }

    assertThat(assertEntriesAgree(snapshot, List.of()).runbook()).isEqualTo(runbook);
  }

  @Test
  void aReleaseThatLeaksUntilItIsKilledGetsItsRollbackFromEveryEntry() throws IOException {
    Snapshot killed = recording("memory-limit.broken");
    Instant now = killed.at().plus(Duration.ofMinutes(8));
    Series memory =
        new Series(
            Signal.MEMORY,
            "cadvisor",
            killed.asked().namespace(),
            "Deployment/db",
            "db",
            0,
            LongStream.rangeClosed(-120, 0)
                .mapToObj(step -> now.getEpochSecond() + 15 * step)
                .toList(),
            LongStream.rangeClosed(-120, 0)
                .mapToObj(step -> Math.max(7, 23 + step / 2.0) * (1 << 20))
                .toList(),
            Map.of());
    Snapshot leaking =
        new Snapshot(
            now,
            killed.asked(),
            killed.objects(),
            killed.logs(),
            killed.answered(),
            killed.unread(),
            List.of(memory),
            List.of());

    assertThat(Diagnoser.of(leaking).causes())
        .extracting(Cause::kind)
        .containsExactly(CauseKind.MEMORY_LEAK);
    assertThat(assertEntriesAgree(leaking, List.of()).title().english())
        .startsWith("Roll Deployment/db back");
  }

  @ParameterizedTest
  @CsvSource({
    "release-crashes,pod-crashloop-recover",
    "release-crashes,release-rollback",
    "memory-limit,pod-oom-eviction-recover",
    "quota,pod-pending-resolve"
  })
  void aRunbookThatMakesTheFixItselfNeedsNoOtherToBeAllowed(String fault, String runbook)
      throws IOException {
    RunView run = runOnDeployment(recording(fault + ".broken"), runbook, Mode.DIAGNOSE);

    assertThat(FixOffer.of(run)).extracting(FixOffer::runbook).containsExactly(runbook);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workload-diagnose",
        "pod-crashloop-recover",
        "pod-oom-eviction-recover",
        "pod-pending-resolve",
        "image-pull-recover",
        "release-rollback",
        "gitops-fix"
      })
  void aFixSaysSoIfTheFaultIsAlreadyGone(String runbook) throws IOException {
    RunView run = runOnDeployment(recording("release-crashes.healthy"), runbook, Mode.EXECUTE);

    assertThat(run.progress().now()).contains("The fault is already gone");
    assertThat(run.state()).isEqualTo(RunState.NO_ACTION);
  }

  private RunView runOnDeployment(Snapshot snapshot, String runbook, Mode mode) {
    Map<String, Object> parameters =
        Map.of("namespace", snapshot.asked().namespace(), "workload", "Deployment/db");
    return new RecordedRuns(cluster, snapshot, Diagnoser::of)
        .run(pinned(runbook), parameters, mode);
  }

  /** Returns the offer on which they agree. */
  private Offer assertEntriesAgree(Snapshot snapshot, List<TeamRow> teamRows) {
    Diagnose.Output found = Diagnoser.of(snapshot, teamRows);
    RecordedRuns runs = new RecordedRuns(cluster, snapshot, asked -> Diagnoser.of(asked, teamRows));
    for (Entry entry : entries(snapshot)) {
      RunView run = runs.run(pinned(entry.runbook()), entry.parameters(), Mode.DIAGNOSE);
      String said = entry + ": " + run.progress().now();
      // Of two independent faults, an alert leads with the one that it is about.
      String object =
          run.results()
              .finding()
              .orElseThrow(() -> new AssertionError(said))
              .causes()
              .getFirst()
              .object();
      Cause cause =
          found.causes().stream()
              .filter(one -> one.object().equals(object))
              .findFirst()
              .orElseThrow(() -> new AssertionError(said));
      Offer expected = cause.offer();
      List<FixOffer> offers = FixOffer.of(run);
      assertThat(run.state()).as(said).isIn(RunState.DONE, RunState.HANDED_OVER);
      assertThat(offers).as(said).hasSize(expected.runbook().isEmpty() ? 0 : 1);
      for (FixOffer offer : offers) {
        // A title names the change, its object and the new value.
        assertThat(offer.title().orElse("")).as(said).isEqualTo(expected.title().english());
        if (expected.runbook().equals(DIAGNOSE) && !offer.runbook().equals(DIAGNOSE)) {
          assertThat(offer.runbook()).as(said).isEqualTo(entry.runbook());
          assertThat(ALSO_MADE_BY.get(cause.fix().action())).as(said).contains(offer.runbook());
        } else {
          assertThat(offer.runbook()).as(said).isEqualTo(expected.runbook());
          // "workload" only says where to look for the cause, which is the object of the alert.
          assertThat(offer.parameters())
              .as(said)
              .containsAllEntriesOf(
                  Maps.filterKeys(expected.parameters(), name -> !name.equals("workload")));
        }
      }
      assertFrontEndsShow(run, offers);
    }
    return found.offer();
  }

  private static void assertFrontEndsShow(RunView run, List<FixOffer> offers) {
    List<String> console =
        RunCard.of(run, Locale.ENGLISH).offers().stream().map(FixOffer::label).toList();
    JsonNode slack =
        Json.mapper().valueToTree(new RunMessage(Locale.ENGLISH, RunView::id).blocks(run));
    List<JsonNode> buttons =
        slack.findParents("action_id").stream()
            .filter(one -> one.path("action_id").asText().contains("fix"))
            .toList();
    JsonNode mcp = RunForAgents.of(run).findPath("next");

    assertThat(List.of(console.size(), buttons.size(), mcp.size())).containsOnly(offers.size());
    for (FixOffer offer : offers) {
      assertThat(
              List.of(
                  console.getFirst(), buttons.getFirst().at("/text/text").asText(), mcp.toString()))
          .allSatisfy(shown -> assertThat(shown).contains(offer.title().orElse(offer.runbook())));
      assertThat(mcp.at("/0/runbook").asText()).isEqualTo(offer.runbook());
    }
  }

  /**
   * Returns workload-diagnose, and what the shipped triggers start for the alerts that would fire.
   */
  private Set<Entry> entries(Snapshot snapshot) {
    Set<Entry> entries = new LinkedHashSet<>();
    entries.add(
        new Entry(
            DIAGNOSE,
            Map.of("namespace", snapshot.asked().namespace(), "workload", snapshot.asked().of())));
    for (SortedMap<String, String> labels : StockAlerts.of(snapshot)) {
      SortedMap<String, Object> alert =
          new RunbookTestAlert(
                  "alertmanager",
                  labels,
                  new TreeMap<>(),
                  AlertSeverity.of("warning"),
                  new AlertPlace("", "", "prod-a", List.of()),
                  new TreeMap<>())
              .seen(snapshot.at());
      List<Entry> started = new ArrayList<>();
      shipped.forEach((id, runbook) ->
          TriggerMatcher.match(runbook.definition(), "alertmanager", alert)
              .matches()
              .forEach(match -> started.add(new Entry(id, match.parameters()))));
      assertThat(started).as("the runs of %s", labels).isNotEmpty();
      entries.addAll(started);
    }
    return entries;
  }

  private PinnedRunbook pinned(String runbook) {
    return pinned.computeIfAbsent(runbook, id -> Objects.requireNonNull(shipped.get(id)).pin());
  }

  private static Snapshot recording(String name) throws IOException {
    try (InputStream in =
        new GZIPInputStream(Files.newInputStream(RECORDED.resolve(name + ".json.gz")))) {
      return Json.mapper().readValue(in, Snapshot.class);
    }
  }
}
