package dev.tasuki.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.protocol.api.AnswerRequest;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runbook.testing.RunbookTestAlert;
import dev.tasuki.runbook.trigger.AlertPlace;
import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.AskedField;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.RunProposal;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.alert.SourcePost;
import dev.tasuki.sandbox.scenario.OnCallResponders;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** The responders of one shop. They do what Tasuki proposes, and print all that it tells them. */
final class OnCall {
  private static final int MOST_PROPOSALS = 4;

  private final Sandbox sandbox;
  private final OnCallResponders responders;
  private final String shop;
  private final Set<String> printed = new LinkedHashSet<>();
  private final Set<String> said = new LinkedHashSet<>();
  private final Set<String> requests = new LinkedHashSet<>();
  private Instant nextLook = Instant.EPOCH;

  OnCall(Sandbox sandbox, String shop) {
    this.sandbox = sandbox;
    this.responders = new OnCallResponders(sandbox);
    this.shop = shop;
  }

  /** Posts a warning as Alertmanager does, and waits until its run asks for approval or ends. */
  RunView alert(Map<String, String> given) {
    SortedMap<String, String> labels = new TreeMap<>(given);
    labels.putAll(Map.of("severity", "warning", "cluster", sandbox.clusterName()));
    RunbookTestAlert alert =
        new RunbookTestAlert(
            "alertmanager",
            labels,
            new TreeMap<>(),
            AlertSeverity.ofLabels(labels),
            new AlertPlace("", "", "", List.of()),
            new TreeMap<>());
    String post = SourcePost.of(alert, Instant.now(), "").body();
    List<String> runs =
        sandbox.api().insist(TeamShop.PATIENCE, () -> sandbox.postAlert(post)).runs();
    print("alert " + labels + " starts " + runs);
    return awaitRequest(runs.getFirst());
  }

  /** Executes what each run proposes, until one asks for approval or proposes nothing. */
  RunView followProposals(RunView first) {
    RunView run = first;
    for (int count = 0; count < MOST_PROPOSALS && run.state().ended(); count++) {
      if (!run.results().proposals().isEmpty()) {
        RunProposal next = run.results().proposals().getFirst();
        run = execute(next.runbook(), next.parameters(), run.reasonForExecution());
      } else if (run.start().mode() == Mode.DIAGNOSE && run.state() == RunState.DONE) {
        run = execute(run.runbook(), run.parametersForExecution(), run.reasonForExecution());
      } else {
        break;
      }
    }
    return run;
  }

  /** Starts a run, and waits until it asks for approval or ends. */
  RunView execute(String runbook, Map<String, Object> parameters, String reason) {
    print("execute " + runbook + " " + parameters);
    StartRequest request =
        new StartRequest(
            runbook,
            Optional.of(sandbox.clusterName()),
            new TreeMap<>(parameters),
            Optional.of("execute"),
            Optional.of(reason.isEmpty() ? "The shop fails" : reason),
            Optional.empty());
    StarterApi.Answer answer =
        sandbox.api().post("/api/v1/runs", sandbox.person(DemoPerson.JIRO), Json.write(request));
    assertThat(answer.status()).as(answer.body()).isEqualTo(202);
    return awaitRequest(Json.read(answer.body(), JsonNode.class).path("id").asText());
  }

  /** Gives the approvals that are open in this view of a run. */
  void approve(RunView run) {
    run.open().approvals().forEach(approval -> responders.approve(run.id(), approval));
  }

  /** Approves all that the run asks, until it ends or is held. */
  RunView approveToTheEnd(RunView run) {
    return await(
        run.id(),
        "it ends",
        seen -> {
          approve(seen);
          return false;
        });
  }

  /**
   * Waits until a run is as wanted, has ended or is held. Meanwhile it confirms what forms suggest.
   */
  RunView await(String id, String what, Predicate<RunView> wanted) {
    AtomicReference<RunView> last = new AtomicReference<>();
    TeamShop.await(
        id + ": " + what,
        () -> {
          Optional<RunView> seen = lookIfDue(id);
          seen.ifPresent(last::set);
          seen.ifPresent(this::read);
          return seen.filter(
                  run -> run.state().ended() || !run.open().held().isEmpty() || wanted.test(run))
              .isPresent();
        });
    return last.get();
  }

  /** The runs of this runbook that have the shop's name among their parameters. */
  List<RunView> runsOf(String runbook) {
    String body =
        sandbox
            .api()
            .get("/api/v1/runs?runbook=" + runbook, sandbox.person(DemoPerson.HANAKO))
            .body();
    return Json.read(body, JsonNode.class).findValuesAsText("id").stream()
        .flatMap(id -> responders.look(id).stream())
        .map(RunPage::view)
        .filter(
            run -> run.runbook().equals(runbook) && run.start().parameters().containsValue(shop))
        .toList();
  }

  /** The findings, forms, approval requests and last messages so far. */
  String said() {
    return String.join("\n", said);
  }

  /** The text of each approval request so far. */
  List<String> requests() {
    return List.copyOf(requests);
  }

  void print(String line) {
    if (printed.add(line)) {
      String prefix = "%tT [%s] ".formatted(LocalTime.now(ZoneOffset.UTC), shop);
      System.out.println(prefix + line.replace("\n", "\n" + prefix + "    "));
    }
  }

  /** Each look takes the processor from the starter, Temporal and the worker. */
  private Optional<RunView> lookIfDue(String id) {
    if (Instant.now().isBefore(nextLook)) {
      return Optional.empty();
    }
    Optional<RunView> seen = responders.look(id).map(RunPage::view);
    nextLook = Instant.now().plusSeconds(2);
    return seen;
  }

  private RunView awaitRequest(String id) {
    return await(id, "it asks for approval", run -> !run.open().approvals().isEmpty());
  }

  private void read(RunView run) {
    for (OpenApproval approval : run.open().approvals()) {
      List<String> lines =
          new ArrayList<>(
              List.of(
                  "%s asks (%d): %s"
                      .formatted(run.runbook(), approval.revision(), approval.ask())));
      approval
          .steps()
          .forEach(step ->
              Text.inEnglish(step.effectTexts())
                  .forEach(effect -> lines.add(step.action() + ": " + effect)));
      lines.addAll(Text.inEnglish(approval.differenceTexts()));
      requests.add(String.join("\n", lines));
      hear(String.join("\n", lines));
    }
    run.open().forms().forEach(form -> confirm(run, form));
    run.open()
        .held()
        .forEach(held -> hear(run.runbook() + " is held at " + held.path() + ": " + held.why()));
    run.progress().notes().forEach(note -> hear("note: " + note));
    if (run.state().ended()) {
      run.changes().forEach(change -> hear("changed: " + change.what()));
      hear(
          "%s (%s) is %s: %s"
              .formatted(
                  run.runbook(), run.start().mode(), run.shownState(), run.progress().now()));
      run.results().proposals().forEach(next -> hear("proposes: " + next.command()));
    } else {
      print("  now: " + run.progress().now());
    }
  }

  private void confirm(RunView run, OpenForm form) {
    hear(
        "form: "
            + form.promptText().english()
            + " "
            + form.fields().stream().map(AskedField::preset).toList());
    String click =
        UUID.nameUUIDFromBytes(
                (run.id() + form.path() + form.revision()).getBytes(StandardCharsets.UTF_8))
            .toString();
    StarterApi.Answer answer =
        sandbox
            .api()
            .post(
                "/api/v1/runs/" + URLEncoder.encode(run.id(), StandardCharsets.UTF_8) + "/answers",
                sandbox.person(DemoPerson.JIRO),
                Json.write(
                    new AnswerRequest(
                        form.path(), form.revision(), new TreeMap<>(), List.of(), click)));
    // An answer that was already taken is a conflict.
    assertThat(answer.status() < 300 || answer.status() == 409).as(answer.body()).isTrue();
  }

  private void hear(String line) {
    said.add(line);
    print(line);
  }
}
