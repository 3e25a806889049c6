package dev.tasuki.sandbox.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runbook.testing.RunbookTestAlert;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.ShownLinks;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.ChangingRequest;
import dev.tasuki.sandbox.fake.Effect;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One scenario from its alert to its end. In the middle of a change the worker is killed, or
 * responders order an undo.
 */
final class ScenarioRun {
  private static final Duration GLANCE = Duration.ofMillis(700);

  /** How long an unattended run may stay at the same steps while it has a worker. */
  private static final Duration STANDSTILL = Duration.ofMinutes(4);

  /** How long controllers may take to follow the last change of a run. */
  private static final Duration SETTLING = Duration.ofMinutes(1);

  private static final int LONGEST_FINDING = 2_000;

  /** Requests that are writes by their name, and only look or log in. */
  private static final Pattern ONLY_LOOKS =
      Pattern.compile(
          "sts:.*|\\w+ jobs|.*:(StartQuery|StopQuery|Simulate|Lookup|Generate|\\w+NetworkInsights).*");

  private final Sandbox sandbox;
  private final ScenarioServers servers;
  private final FailureScenario scenario;
  private final ScenarioAudience audience;
  private final Optional<FailureScenario.Undoing> undoing;
  private final ArrangedScenario arranged;
  private final OnCallResponders people;
  private final Instant began = Instant.now();
  private final List<FinishedScenario.PlayCheck> checks = new ArrayList<>();
  private final List<Barrier> barriers = new ArrayList<>();
  private Optional<RunbookTestAlert> firing = Optional.empty();
  private Instant moved = began;
  private String killedAt = "";
  private String inDoubt = "";
  private List<Object> whenUndone = List.of();

  ScenarioRun(
      Sandbox sandbox,
      ScenarioServers servers,
      FailureScenario scenario,
      ScenarioAudience audience,
      Optional<FailureScenario.Undoing> undoing) {
    this.undoing = undoing;
    this.sandbox = sandbox;
    this.servers = servers;
    this.scenario = scenario;
    this.audience = audience;
    this.arranged = new ArrangedScenario(sandbox, servers.repository(), scenario);
    this.people = new OnCallResponders(sandbox);
  }

  FinishedScenario play() {
    arranged.bringAbout();
    servers.serve(arranged);
    check("failure", !arranged.unmended().isEmpty(), "");
    List<Object> before = restorable();
    barriers.add(
        sandbox
            .kubernetes()
            .hold(
                request -> request.changing() && stopsAt(request.verb() + " " + request.resource()),
                Moment.AFTER_EFFECT));
    barriers.add(
        sandbox
            .aws()
            .hold(
                request -> request.changing() && stopsAt(request.operation()),
                Moment.AFTER_EFFECT));
    barriers.add(
        git()
            .hold(
                request -> FakeGitServer.change(request).filter(this::stopsAt).isPresent(),
                Moment.AFTER_EFFECT));
    try {
      RunView run = follow(firstRun());
      if (run.start().mode() == Mode.DIAGNOSE) {
        check(
            "diagnosis",
            run.state().good() && changes().isEmpty(),
            Integer.toString(changes().size()));
        audience.tell(
            "demo.finding",
            TerminalText.line(
                (run.state().good() ? run.result() : run.progress().nowText()).in(language()),
                LONGEST_FINDING));
        if (run.state().good()) {
          run = execute(run);
        }
      }
      if (undoing.isPresent()) {
        checkUndone(run, before);
      } else {
        checkEnd(run);
      }
      arranged.tidyUp();
      return new FinishedScenario(run, changes(), List.copyOf(checks));
    } finally {
      barriers.forEach(Barrier::release);
      firing.ifPresent(servers::resolve);
    }
  }

  private String firstRun() {
    if (scenario.alert().isEmpty()) {
      return people.start(
          scenario.runbook(),
          scenario.target().orElse(sandbox.clusterName()),
          filled(scenario.params()),
          "diagnose");
    }
    JsonNode written = arranged.alert().orElseThrow();
    RunbookTestAlert alert = ScenarioFiles.alert(written);
    firing = Optional.of(alert);
    audience.tell("demo.fires", written.path("name").asText(), alert.source());
    List<String> runs = servers.fire(alert);
    return runs.stream()
        .filter(id -> id.startsWith(scenario.proposedBy().orElse(scenario.runbook()) + ":"))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("the alert started only " + runs));
  }

  private RunView execute(RunView diagnosis) {
    if (!scenario.finding().isEmpty() && audience.readsEnglish()) {
      List<String> parts = scenario.finding().stream().map(arranged.values()::text).toList();
      check(
          "finding",
          parts.stream().allMatch(diagnosis.progress().now()::contains),
          String.join("; ", parts));
    }
    SortedMap<String, Object> parameters = new TreeMap<>(parametersFrom(diagnosis));
    parameters.putAll(filled(scenario.params()));
    audience.tell("demo.executes", DemoPerson.JIRO, scenario.runbook());
    return follow(
        people.start(scenario.runbook(), diagnosis.target().name(), parameters, "execute"));
  }

  private SortedMap<String, Object> parametersFrom(RunView diagnosis) {
    if (scenario.proposedBy().isEmpty()) {
      return diagnosis.start().parameters();
    }
    return diagnosis.results().proposals().stream()
        .filter(proposal -> proposal.runbook().equals(scenario.runbook()))
        .findFirst()
        .orElseThrow(() ->
            new IllegalStateException(
                scenario.runbook() + " is not proposed: " + diagnosis.progress().now()))
        .parameters();
  }

  /** Until the run has ended or, with nobody attending, cannot go on. */
  private RunView follow(String id) {
    Optional<RunView> last = Optional.empty();
    moved = Instant.now();
    while (audience.attends() || moved.plus(STANDSTILL).isAfter(Instant.now())) {
      Await.pause(GLANCE);
      keepTheWorldGoing(id);
      Optional<RunPage> page = people.look(id);
      if (page.isEmpty()) {
        continue;
      }
      if (last.isEmpty()) {
        audience.tell("demo.run", id, new ShownLinks(sandbox).of(page.get().view()));
      }
      audience.show(page.get());
      RunView run = page.get().view();
      if (run.state().ended()) {
        return run;
      }
      if (last.isEmpty() || !states(last.get()).equals(states(run))) {
        moved = Instant.now();
      }
      last = Optional.of(run);
      if (!answer(run) && !audience.attends()) {
        break;
      }
    }
    people.abort(id, false);
    return last.orElseThrow(() -> new IllegalStateException("no worker shows " + id));
  }

  private void keepTheWorldGoing(String run) {
    boolean inTheMiddle = barriers.stream().anyMatch(Barrier::reached);
    if (inTheMiddle && undoing.isPresent()) {
      if (whenUndone.isEmpty()) {
        whenUndone = restorable();
      }
      if (people.abort(run, true)) {
        barriers.forEach(Barrier::release);
      }
    } else if (inTheMiddle && killedAt.isEmpty()) {
      sandbox.killWorker();
      barriers.forEach(Barrier::drop);
      killedAt =
          changes().stream()
              .map(ScenarioRun::operation)
              .filter(this::stopsAt)
              .findFirst()
              .orElse("-");
      audience.tell("demo.killed.at", killedAt);
      sandbox.startWorker();
      moved = Instant.now();
      audience.tell("demo.restarted");
    }
    servers.check();
    arranged.control();
    if (firing.isPresent() && !killedAt.isEmpty() && arranged.unmended().isEmpty()) {
      servers.resolve(firing.get());
      firing = Optional.empty();
    }
  }

  /** False if the run is held for something else than a lost answer, or an undo to be ordered. */
  private boolean answer(RunView run) {
    if (!run.open().approvals().isEmpty() && audience.approves()) {
      people.approve(run.id(), run.open().approvals().getFirst());
    }
    for (OpenForm form : run.open().forms()) {
      people.fillIn(run.id(), form, filled(Optional.ofNullable(scenario.forms().get(form.path()))));
    }
    for (HeldStep held : run.open().held()) {
      if (undoing.isPresent() && held.code().equals(RunbookError.UNDO_ASKED.id())) {
        people.order(run.id(), held, WayOn.RETRY);
        continue;
      }
      if (held.unknown() && barriers.stream().anyMatch(Barrier::reached) && inDoubt.isEmpty()) {
        inDoubt = held.path();
        audience.tell(
            "demo.happened", DemoPerson.HANAKO, StepHeading.named(run, inDoubt, language()));
      }
      if (!held.unknown() || !held.path().equals(inDoubt)) {
        return false;
      }
      people.order(run.id(), held, WayOn.DONE);
    }
    return true;
  }

  private void checkEnd(RunView run) {
    check("done", run.shownState().equals(scenario.outcome().orElse("done")), run.shownState());
    check("interrupted", killedAt.length() > 1, killedAt);
    var _ =
        Await.until(
            run.state().good() ? SETTLING : Duration.ZERO,
            () -> {
              arranged.control();
              return arranged.unmended().isEmpty();
            });
    List<String> left = arranged.unmended();
    check("recovered", left.isEmpty(), String.join("; ", left));
    List<Effect> once =
        changes().stream()
            .filter(effect -> !scenario.repeats().contains(operation(effect)))
            .toList();
    int repeated = once.size() - Set.copyOf(once).size();
    check("once", repeated == 0, Integer.toString(repeated));
  }

  private void checkUndone(RunView run, List<Object> before) {
    check("aborted", run.state() == RunState.ABORTED, run.state().word());
    check("changed", !whenUndone.isEmpty() && !whenUndone.equals(before), whenUndone.toString());
    var _ = Await.until(SETTLING, () -> restorable().equals(before));
    List<Object> after = restorable();
    check("restored", after.equals(before), before + " → " + after);
  }

  private FakeGitServer git() {
    return servers.repository().server();
  }

  private Locale language() {
    return audience.readsEnglish() ? Locale.ENGLISH : Locale.JAPANESE;
  }

  private List<Object> restorable() {
    return undoing.stream()
        .flatMap(undo -> undo.restores().stream())
        .map(arranged.values()::evaluate)
        .toList();
  }

  private List<Effect> changes() {
    return Stream.of(sandbox.kubernetes().effects(), sandbox.aws().effects(), git().effects())
        .flatMap(log -> log.requests().stream())
        .filter(request -> request.changed() && request.at().isAfter(began))
        .sorted(Comparator.comparing(ChangingRequest::at))
        .map(ChangingRequest::effect)
        .filter(effect ->
            stopsAt(operation(effect)) || !ONLY_LOOKS.matcher(operation(effect)).matches())
        .toList();
  }

  private boolean stopsAt(String operation) {
    return undoing
        .map(FailureScenario.Undoing::at)
        .or(scenario::killAt)
        .map(operation::equals)
        .orElse(!ONLY_LOOKS.matcher(operation).matches());
  }

  /** {@code rds:FailoverDBCluster} or {@code patch nodes}. */
  private static String operation(Effect effect) {
    return Character.isUpperCase(effect.verb().charAt(0))
        ? effect.resource() + ":" + effect.verb()
        : effect.verb() + " " + effect.resource();
  }

  private static List<StepState> states(RunView run) {
    return run.steps().stream().map(StepView::state).toList();
  }

  private SortedMap<String, Object> filled(Optional<? extends JsonNode> fields) {
    return fields.map(arranged.values()::fill).map(Json::tree).orElseGet(TreeMap::new);
  }

  private void check(String what, boolean holds, String found) {
    checks.add(new FinishedScenario.PlayCheck("demo.check." + what, holds, found));
  }
}
