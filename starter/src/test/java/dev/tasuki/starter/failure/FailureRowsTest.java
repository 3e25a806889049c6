package dev.tasuki.starter.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.OpenFailure;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.doctor.ListedAlerts;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.runs.view.parts.RunProgress;
import dev.tasuki.runs.view.parts.RunResults;
import dev.tasuki.runs.view.parts.StartDetails;
import dev.tasuki.runs.view.parts.UnavailableFix;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

class FailureRowsTest {
  private static final Instant NOON = Instant.parse("2026-11-22T12:00:00Z");
  private static final String CRASH =
      "{'causes': [{'kind': 'crash', 'namespace': 'shop', 'object': 'OBJECT', 'pod': '', 'container': '', 'summary': {'en': 'It crashes.', 'ja': ''},"
          + " 'evidence': [], 'fix': {'en': '', 'ja': ''}, 'before': '', 'after': ''}], 'texts': [], 'route': ['Deployment/gateway'], 'changes': [], 'series': [], 'leads': [], 'unchecked': []}";

  private final List<FailureRows.Listed> all = new ArrayList<>();
  private final Map<String, RunView> views = new HashMap<>();
  private final Map<String, Instant> resolved = new HashMap<>();
  private final Set<String> ended = new HashSet<>();
  private final Set<String> active = new HashSet<>();

  /** Each run begins a minute after the one before, and takes a second. */
  private RunSummary next(Mode mode, RunState state, Optional<Boolean> verified) {
    Instant started = NOON.plusSeconds(60L * all.size());
    return new RunSummary(
        "workload-diagnose:prod-a:" + all.size(),
        "workload-diagnose",
        "prod-a",
        state.word(),
        mode.word(),
        "alert:main",
        started,
        Optional.of(started.plusSeconds(1)).filter(_ -> state.ended()),
        "",
        Optional.empty(),
        Optional.empty(),
        verified,
        Optional.empty(),
        Optional.empty());
  }

  /** An empty alert stands for the triage of an incident, and an empty object for no cause. */
  private String diagnosis(String alert, RunState state, String object) {
    return diagnosis(alert, state, object, Map.of());
  }

  private void unexplained(String alert, String namespace, String workload) {
    diagnosis(
        alert, RunState.HANDED_OVER, "", Map.of("namespace", namespace, "workload", workload));
  }

  /** The name of an alert is its identity without digits. */
  private String diagnosis(
      String alert, RunState state, String object, Map<String, Object> parameters) {
    RunSummary run = next(Mode.DIAGNOSE, state, Optional.empty());
    all.add(
        new FailureRows.Listed(
            run,
            "production",
            "shop",
            run.started(),
            Optional.of(alert).filter(it -> !it.isEmpty()),
            Optional.of("INC-1").filter(_ -> alert.isEmpty()),
            Optional.empty()));
    RunView view =
        new RunView(
            run.id(),
            run.runbook(),
            "",
            Target.none(),
            new StartDetails(
                "first",
                "",
                new Person(run.requester(), List.of()),
                Mode.DIAGNOSE,
                "",
                new TreeMap<>(parameters),
                Optional.of(
                        new AlertOrigin(
                            "main", alert, alert.replaceAll("[0-9]", ""), "", "", run.started()))
                    .filter(_ -> !alert.isEmpty()),
                run.started(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty()),
            new RunProgress(
                state, run.ended(), Text.EMPTY, Text.unkeyed("Looked."), List.of(), List.of()),
            OpenItems.NONE,
            List.of(),
            List.of(),
            List.of(),
            new RunResults(
                List.of(),
                List.of(),
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of()));
    views.put(
        run.id(),
        object.isEmpty()
            ? view
            : view.withFinding(
                Optional.of(
                    Json.read(
                        CRASH.replace("OBJECT", object).replace('\'', '"'), RunFinding.class))));
    return run.id();
  }

  private RunView viewOf(String id) {
    return Objects.requireNonNull(views.get(id));
  }

  private void fix(String diagnosis, RunState state, Optional<Boolean> verified) {
    RunSummary run = next(Mode.EXECUTE, state, verified);
    all.add(
        new FailureRows.Listed(
            run,
            "production",
            "shop",
            run.started(),
            Optional.of("Crash"),
            Optional.empty(),
            Optional.of(diagnosis)));
  }

  private List<OpenFailure> rows() {
    return new FailureRows(all, views, Locale.ENGLISH, id -> "Title of " + id)
        .of(FailureRows.open(all, resolved, ended, active::contains));
  }

  @Test
  void alertsWithOneCauseAreOneRowWithTheFixThatOneOfThemHas() {
    String fixable = diagnosis("Crash", RunState.DONE, "Deployment/api");
    diagnosis("Errors", RunState.HANDED_OVER, "Deployment/api");
    diagnosis("Other", RunState.DONE, "Deployment/web");

    assertThat(rows())
        .extracting(OpenFailure::object)
        .containsExactly("shop/Deployment/web", "shop/Deployment/api");
    OpenFailure row = rows().getLast();
    assertThat(row.alerts()).containsExactly("Errors", "Crash");
    assertThat(row.since()).isEqualTo(NOON);
    assertThat(row.run().id()).isEqualTo(fixable);
    assertThat(row.fixes())
        .extracting(FixOffer::title)
        .containsExactly(Optional.of("Title of workload-diagnose"));
  }

  @Test
  void alertsOfReplicasAndOfCallersAreCountedInTheRowOfTheirCause() {
    String found = diagnosis("Crash1", RunState.DONE, "Deployment/api");
    unexplained("Crash2", "shop", "Pod/api-7d9c5b6f48-x2k4p");
    unexplained("Errors", "shop", "Service/gateway");

    assertThat(rows()).hasSize(1);
    OpenFailure row = rows().getFirst();
    assertThat(row.headline()).contains("It crashes.");
    assertThat(row.run().id()).isEqualTo(found);
    assertThat(row.alertCounts())
        .map(it -> it.name() + " " + it.count())
        .containsExactly("Crash 2", "Errors 1");
  }

  @Test
  void aCauseHidesNoAlertOfAnotherWorkloadNamespaceOrTime() {
    diagnosis("Crash", RunState.DONE, "Deployment/api");
    unexplained("Neighbour", "shop", "Pod/api-admin-7d9c5b6f48-x2k4p");
    unexplained("Elsewhere", "staging", "Deployment/api");
    while (all.size() < 60) {
      diagnosis("Quiet", RunState.NO_ACTION, "");
    }
    unexplained("Later", "shop", "Deployment/api");

    assertThat(rows())
        .map(it -> it.headline().orElseThrow())
        .containsExactly("Later", "Elsewhere", "Neighbour", "It crashes.");
  }

  @Test
  void anAlertThatOutlastsTheFixOfItsSupposedCauseGetsItsOwnRow() {
    String found = diagnosis("Crash", RunState.DONE, "Deployment/api");
    unexplained("Errors", "shop", "Service/gateway");
    fix(found, RunState.DONE, Optional.of(true));

    assertThat(rows()).flatMap(OpenFailure::alerts).containsExactly("Errors");
  }

  @Test
  void replicasWithoutACauseAreOneRow() {
    unexplained("NotReady1", "shop", "Pod/db-0");
    unexplained("NotReady2", "shop", "Pod/db-1");
    diagnosis("Errors1", RunState.HANDED_OVER, "", Map.of("detected", "2026-11-22T12:02:00Z"));
    diagnosis("Errors2", RunState.HANDED_OVER, "", Map.of("detected", "2026-11-22T12:03:00Z"));

    assertThat(rows()).map(it -> it.alertCounts().getFirst().count()).containsExactly(2, 2);
  }

  @Test
  void aRunThatFoundNothingHasNoRowIfAnotherRunOfItsAlertNamesTheCause() {
    diagnosis("Errors", RunState.DONE, "VirtualService/api");
    diagnosis("Errors", RunState.HANDED_OVER, "");

    assertThat(rows()).extracting(OpenFailure::object).containsExactly("shop/VirtualService/api");
  }

  @Test
  void theEndOfAnAlertRemovesItsRowButNotThatOfItsNextEpisode() {
    diagnosis("Crash", RunState.DONE, "Deployment/api");
    resolved.put("Crash", NOON.plusSeconds(30));
    assertThat(rows()).isEmpty();

    diagnosis("Crash", RunState.DONE, "Deployment/api");
    assertThat(rows()).hasSize(1);
  }

  @Test
  void anEpisodeThatHasLeftAlertmanagerHasNoRowAlthoughItsEndWasNeverPosted() {
    diagnosis("Crash", RunState.DONE, "Deployment/deleted");
    diagnosis("Crash", RunState.DONE, "Deployment/api");
    ended.add(ListedAlerts.episode("Crash", NOON));

    assertThat(rows()).extracting(OpenFailure::object).containsExactly("shop/Deployment/api");
  }

  @Test
  void onlyAFixThatHasWorkedRemovesTheRow() {
    String found = diagnosis("Crash", RunState.DONE, "Deployment/api");
    fix(found, RunState.DONE, Optional.of(false));
    assertThat(rows()).singleElement().satisfies(row -> assertThat(row.fixes()).hasSize(1));

    fix(found, RunState.WAITING, Optional.empty());
    assertThat(rows()).singleElement().satisfies(row -> assertThat(row.fixes()).isEmpty());

    fix(found, RunState.DONE, Optional.of(true));
    assertThat(rows()).isEmpty();

    diagnosis("Again", RunState.DONE, "Deployment/api");
    assertThat(rows()).hasSize(1);
  }

  @Test
  void aFixThatHasHandedOverIsNotOfferedAgainUntilANewDiagnosis() {
    String found = diagnosis("Crash", RunState.DONE, "Deployment/api");
    fix(found, RunState.DENIED, Optional.empty());
    assertThat(rows().getFirst().fixes()).hasSize(1);

    fix(found, RunState.HANDED_OVER, Optional.empty());
    assertThat(rows().getFirst().fixes()).isEmpty();
    assertThat(rows().getFirst().fixRun()).isPresent();

    diagnosis("Again", RunState.DONE, "Deployment/api");
    assertThat(rows().getFirst().fixes()).hasSize(1);
  }

  @Test
  void ofTwoRunsWithOneCauseTheRowShowsTheOneWhoseFixCanBeStarted() {
    String allowed = diagnosis("Errors", RunState.DONE, "Deployment/api");
    views.computeIfPresent(
        diagnosis("Crash", RunState.DONE, "Deployment/api"),
        (_, run) ->
            run.withUnavailable(
                List.of(
                    UnavailableFix.of(run.runbook(), Text.of("runbook.unlisted", run.runbook())))));

    assertThat(rows().getFirst().run().id()).isEqualTo(allowed);
  }

  @Test
  void anAlertWithoutACauseOrAReadableRunIsListedAndOneWithoutAFaultIsNot() {
    diagnosis("Quiet", RunState.NO_ACTION, "");
    diagnosis("Odd", RunState.HANDED_OVER, "");
    views.remove(diagnosis("Unread", RunState.DONE, ""));

    assertThat(rows()).extracting(OpenFailure::cause).containsExactly("", "Looked.");
  }

  @Test
  void whatATriageHasFoundIsListedWhileItsIncidentGoesOn() {
    diagnosis("", RunState.DONE, "Deployment/api");
    diagnosis("", RunState.HANDED_OVER, "");
    assertThat(rows()).isEmpty();

    active.add("INC-1");
    assertThat(rows()).extracting(OpenFailure::object).containsExactly("shop/Deployment/api");
  }

  private static boolean asksFirst(String risk, boolean gated, List<String> unasked) {
    PlanAnswer.PlannedGate gate =
        new PlanAnswer.PlannedGate(
            "go",
            "Go?",
            "disruptive",
            "prod-a",
            List.of(),
            List.of(),
            Optional.empty(),
            List.of(),
            Optional.empty());
    PlanAnswer.Change change =
        new PlanAnswer.Change(
            "drain",
            "",
            "kubernetes.drain-node",
            risk,
            Optional.of("Go?").filter(_ -> gated),
            Text.EMPTY,
            List.of(),
            List.of(),
            false);
    return FixStarts.asksFirst(
        new PlanAnswer(
            "r",
            "",
            "",
            Target.none(),
            new TreeMap<>(),
            List.of(change),
            List.of(),
            List.of(gate),
            List.of(),
            List.of(),
            List.of()),
        unasked);
  }

  @Test
  void oneClickNeverStartsWhatWouldDisruptBeforeItAsks() {
    assertThat(asksFirst("disruptive", true, List.of())).isTrue();
    assertThat(asksFirst("reversible", false, List.of())).isTrue();
    assertThat(asksFirst("disruptive", false, List.of())).isFalse();
    assertThat(asksFirst("disruptive", true, List.of("kubernetes.drain-node"))).isFalse();
  }

  @Test
  void aFindingThatComesTooLateForItsReadersIsReadOnceAndShownToTheNext() {
    String id = diagnosis("Crash", RunState.DONE, "Deployment/api");
    List<RunSummary> runs = List.of(all.getFirst().summary());
    Queue<Runnable> reads = new ConcurrentLinkedQueue<>();
    ListedViews listed = new ListedViews(this::viewOf, reads::add, Duration.ZERO);

    assertThat(listed.of(runs, Duration.ofHours(1))).isEmpty();
    assertThat(listed.of(runs, Duration.ofHours(1))).isEmpty();
    reads.remove().run();

    assertThat(listed.of(runs, Duration.ofHours(1))).containsOnlyKeys(id);
    assertThat(reads).isEmpty();
  }

  @Test
  void aRunThatIsStillOpenIsReadAgain() {
    String id = diagnosis("Crash", RunState.RUNNING, "");
    List<RunSummary> runs = List.of(all.getFirst().summary());
    ListedViews listed = new ListedViews(this::viewOf, Runnable::run, Duration.ZERO);
    assertThat(listed.of(runs, Duration.ofHours(1))).isEqualTo(views);

    views.computeIfPresent(id, (_, view) -> view.withNotes(List.of(Text.literal("later"))));

    assertThat(listed.of(runs, Duration.ofHours(1))).isEqualTo(views);
  }
}
