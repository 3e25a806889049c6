package dev.tasuki.sandbox.slack;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.runs.view.parts.RunProgress;
import dev.tasuki.runs.view.parts.RunResults;
import dev.tasuki.runs.view.parts.StartDetails;
import dev.tasuki.runs.view.parts.TimedChange;
import dev.tasuki.testing.SampleRequest;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A run as the interpreter would describe it. */
public final class Views {
  public static final String RUN = "node-replace:prod-a:7f3ak29q5d";
  public static final RunReference REFERENCE =
      new RunReference(RUN, "first-run-id", "node-replace");
  public static final String DIGEST = "sha256:" + "ab".repeat(32);

  private Views() {}

  public static RunView running(Instant started, String wrong) {
    return view(started, wrong, RunState.RUNNING, StepState.RUNNING, List.of());
  }

  /** The same run with other steps, none of which has a title. */
  public static RunView withSteps(RunView view, SortedMap<String, StepState> steps) {
    SortedMap<String, Object> json = Json.tree(view);
    json.put(
        "steps",
        steps.entrySet().stream()
            .map(step ->
                new StepView(
                    step.getKey(),
                    0,
                    "assert",
                    step.getKey(),
                    "",
                    step.getValue(),
                    Text.EMPTY,
                    1,
                    Optional.empty(),
                    Optional.empty()))
            .toList());
    return Json.convert(json, RunView.class);
  }

  /** The same run while a change of two hours is in effect. */
  static RunView timed(RunView view) {
    SortedMap<String, Object> json = Json.tree(view);
    Instant until = view.start().at().plus(Duration.ofHours(2));
    json.put(
        "timed",
        new TimedChange(
            "replace", 1, "Add pods", until, until.plus(Duration.ofHours(1)), Duration.ofHours(2)));
    return Json.convert(json, RunView.class);
  }

  /** The same run after it has cordoned a node. */
  static RunView changed(RunView view) {
    SortedMap<String, Object> json = Json.tree(view);
    json.put(
        "changes",
        List.of(
            new RunChange(
                "cordon",
                "kubernetes.cordon",
                "Cordon n1",
                true,
                UndoState.REGISTERED,
                List.of(),
                view.start().at(),
                Optional.empty())));
    return Json.convert(json, RunView.class);
  }

  /** The same run after alice has approved a revision of its approval request. */
  public static RunView approved(RunView view, int revision) {
    return view.withAnswers(
        List.of(
            new GivenAnswer(
                "replace",
                revision,
                GivenAnswer.APPROVE,
                "alice",
                view.start().at(),
                "",
                new TreeMap<>(),
                true)));
  }

  public static RunView asking(Instant started, String ask, int steps) {
    return view(
        started,
        "node n1 is NotReady",
        RunState.WAITING,
        StepState.WAITING,
        List.of(question(started, ask, steps)));
  }

  static OpenApproval question(Instant asked, String ask, int steps) {
    List<CoveredStep> planned =
        java.util.stream.IntStream.range(0, steps)
            .mapToObj(i ->
                new CoveredStep(
                    "replace/drain-" + i,
                    "kubernetes.drain-node",
                    Risk.DISRUPTIVE,
                    new TreeMap<>(Map.of("node", ask)),
                    new TreeMap<>(Map.of("uid", "7d0a")),
                    List.of(Text.unkeyed("evicts 7 pods " + ask)),
                    Text.literal("uncordon"),
                    Fidelity.FULL))
            .toList();
    return question(asked, ask, planned);
  }

  public static OpenApproval question(Instant asked, String ask, List<CoveredStep> planned) {
    return new SampleRequest("replace", 1, DIGEST, ask, "@sre-oncall", asked)
        .as(OpenApproval.class, planned);
  }

  /** One that stands still at a step. */
  public static RunView held(Instant started, boolean unknown) {
    HeldStep held =
        new HeldStep(
            "replace/drain",
            1,
            Text.unkeyed("the pods web-1 and web-2 could not be evicted"),
            "TSK402",
            unknown,
            List.of(WayOn.RETRY, WayOn.SKIP, WayOn.ABORT),
            started,
            "",
            new TreeMap<>(),
            List.of(),
            List.of(),
            false);
    return with(started, RunState.HELD, Text.literal("held"), List.of(held), List.of());
  }

  static RunView paused(Instant started) {
    Text now =
        Text.of(
            "paused.now",
            Text.of(
                "pause.how-to-resume", "everything is paused by bob: 決済障害", "tasuki resume --all"));
    return with(started, RunState.PAUSED, now, List.of(), List.of());
  }

  public static RunView inAForm(Instant started) {
    OpenForm form =
        new OpenForm(
            "cause",
            1,
            Text.unkeyed("What broke the node?"),
            List.of("@leads"),
            List.of(),
            List.of(),
            started,
            Optional.empty());
    return with(started, RunState.WAITING, Text.literal("waits"), List.of(), List.of(form));
  }

  private static RunView with(
      Instant started, RunState state, Text now, List<HeldStep> held, List<OpenForm> forms) {
    SortedMap<String, Object> json = Json.tree(view(started, "", state, StepState.HELD, List.of()));
    json.putAll(Map.of("now", now.english(), "nowText", now, "held", held, "forms", forms));
    return Json.convert(json, RunView.class);
  }

  /** Two steps: a mild one, then one that terminates an instance. */
  static OpenApproval ofRisks(Instant asked, String... risks) {
    List<CoveredStep> steps =
        Arrays.stream(risks)
            .map(risk ->
                new CoveredStep(
                    "replace/" + risk,
                    "kubernetes.cordon",
                    Risk.ofWord(risk),
                    new TreeMap<>(),
                    new TreeMap<>(),
                    List.of(Text.unkeyed("effect of " + risk)),
                    Text.of("value.none"),
                    Fidelity.FULL))
            .toList();
    return question(asked, "Go?", steps);
  }

  public static RunView asking(Instant started, OpenApproval request) {
    return view(started, "", RunState.WAITING, StepState.WAITING, List.of(request));
  }

  public static RunView view(
      Instant started, String wrong, RunState state, StepState step, List<OpenApproval> requests) {
    return new RunView(
        RUN,
        "node-replace",
        "Replace a node",
        new Target("prod-a", "cluster", "main", "eu-west-1", "production", "@sre"),
        new StartDetails(
            "first-run-id",
            DIGEST,
            new Person("alert:prometheus", List.of()),
            Mode.EXECUTE,
            "",
            new TreeMap<>(),
            Optional.empty(),
            started,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty()),
        new RunProgress(
            state,
            Optional.empty(),
            Text.unkeyed(wrong),
            Text.unkeyed("asks for approval"),
            List.of(),
            List.of()),
        new OpenItems(requests, List.of(), List.of(), List.of()),
        List.of(),
        List.of(
            new StepView(
                "replace",
                0,
                "steps",
                "Replace it",
                "",
                step,
                Text.EMPTY,
                1,
                Optional.empty(),
                Optional.empty())),
        List.of(),
        new RunResults(
            List.of(),
            List.of(),
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of()));
  }

  /** The same run with a text of its JSON replaced. */
  public static RunView replacing(RunView view, String text, String other) {
    return Json.read(Json.write(view).replace(text, other), RunView.class);
  }

  /** A diagnosis of an alert that has named a cause, and has ended in this state. */
  public static RunView diagnosed(Instant started, RunState state) {
    RunFinding.FoundFault cause =
        new RunFinding.FoundFault(
            "crash",
            "shop",
            "Deployment/api",
            "api-7d9",
            "app",
            both("api crashes since revision 4."),
            IntStream.rangeClosed(1, 4).mapToObj(line -> both("log line " + line)).toList(),
            Optional.of(both("It began with the failures.")),
            both("Roll back to revision 3."),
            "",
            "");
    RunFinding finding =
        new RunFinding(
            started,
            List.of(both("The whole paragraph.")),
            Optional.of(both("35 % of requests fail.")),
            List.of(cause),
            List.of("Service/api", "Deployment/api"),
            List.of(),
            List.of(),
            List.of(both("A node is busy.")),
            List.of(Text.translated("events", "")),
            Optional.empty());
    SortedMap<String, Object> json =
        Json.tree(view(started, "ApiErrors", state, StepState.DONE, List.of()));
    json.putAll(
        Map.of(
            "mode",
            "diagnose",
            "now",
            "The whole paragraph.",
            "finding",
            finding,
            "fix",
            "Roll api back",
            "alert",
            new AlertOrigin("main", "1", "ApiErrors", "api fails", "", started)));
    return Json.convert(json, RunView.class);
  }

  private static Text both(String text) {
    return Text.translated(text, text);
  }

  /** A run that could not close the security group sg-1. */
  public static RunView leftOpen(Instant started) {
    RunView run = running(started, "");
    Text warning = Text.of("left-open.all", Text.of("left-open.group", "sg-1", "i-1"));
    RunProgress progress =
        new RunProgress(
            RunState.ABORTED,
            Optional.of(started),
            warning,
            Text.of("now.ended", "aborted", warning),
            List.of());
    return new RunView(
        run.id(),
        run.runbook(),
        run.title(),
        run.target(),
        run.start(),
        progress,
        run.open(),
        run.changes(),
        run.steps(),
        run.answers(),
        run.results());
  }
}
