package dev.tasuki.sandbox.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.protocol.api.AnswerRequest;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.values.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The responders of a scenario: jiro starts runs and fills in forms; hanako and taro approve. */
public final class OnCallResponders {
  private final Sandbox sandbox;
  private final Set<String> taken = new TreeSet<>();

  public OnCallResponders(Sandbox sandbox) {
    this.sandbox = sandbox;
  }

  /** Gives the run's id. */
  public String start(
      String runbook, String target, SortedMap<String, Object> parameters, String mode) {
    StartRequest request =
        new StartRequest(
            runbook,
            Optional.of(target).filter(name -> !name.equals(Target.none().name())),
            parameters,
            Optional.of(mode),
            Optional.of("tasuki demo"),
            Optional.empty());
    StarterApi.Answer answer =
        sandbox.api().post("/api/v1/runs", sandbox.person(DemoPerson.JIRO), Json.write(request));
    if (answer.status() != 202) {
      throw new IllegalStateException(answer.body());
    }
    return Json.read(answer.body(), JsonNode.class).path("id").asText();
  }

  /** Empty while no worker answers. */
  public Optional<RunPage> look(String run) {
    StarterApi.Answer answer = sandbox.api().get(path(run), sandbox.person(DemoPerson.HANAKO));
    return accepted(answer)
        ? Optional.of(Json.read(answer.body(), RunPage.class))
        : Optional.empty();
  }

  public void approve(String run, OpenApproval gate) {
    String person =
        gate.approved().contains(DemoPerson.HANAKO) ? DemoPerson.TARO : DemoPerson.HANAKO;
    Optional<String> typed = Optional.of(gate.confirm()).filter(name -> !name.isEmpty());
    send(
        run,
        "decisions",
        person,
        click ->
            new DecisionRequest(
                gate.gate(),
                gate.revision(),
                gate.digest(),
                Verdict.APPROVE,
                "",
                click,
                typed,
                false));
  }

  void fillIn(String run, OpenForm form, SortedMap<String, Object> fields) {
    List<Integer> ticked = IntStream.rangeClosed(1, form.checklist().size()).boxed().toList();
    send(
        run,
        "answers",
        DemoPerson.JIRO,
        click -> new AnswerRequest(form.path(), form.revision(), fields, ticked, click));
  }

  void order(String run, HeldStep step, WayOn way) {
    send(
        run,
        "commands",
        DemoPerson.HANAKO,
        click ->
            new CommandRequest(step.path(), step.revision(), way, false, "tasuki demo", click));
  }

  /** Whether the starter has taken the order. */
  public boolean abort(String run, boolean undo) {
    return send(
        run,
        "commands",
        DemoPerson.HANAKO,
        click -> new CommandRequest("", 0, WayOn.ABORT, undo, "tasuki demo", click));
  }

  /** Sends it unless the starter has taken it before. The same request is the same click. */
  private boolean send(String run, String route, String person, Function<String, Object> request) {
    String click =
        UUID.nameUUIDFromBytes((run + person + request.apply("")).getBytes(StandardCharsets.UTF_8))
            .toString();
    if (!taken.contains(click)
        && accepted(
            sandbox
                .api()
                .post(
                    path(run) + "/" + route,
                    sandbox.person(person),
                    Json.write(request.apply(click))))) {
      taken.add(click);
    }
    return taken.contains(click);
  }

  /** Whether the starter accepted the request. If not, the caller should read the run again. */
  private static boolean accepted(StarterApi.Answer answer) {
    if (answer.status() / 100 == 4 && answer.status() != 409) {
      throw new IllegalStateException(answer.body());
    }
    return answer.status() < 300;
  }

  private static String path(String run) {
    return "/api/v1/runs/" + URLEncoder.encode(run, StandardCharsets.UTF_8);
  }
}
