package dev.tasuki.starter.slack.dialog;

import dev.tasuki.protocol.api.DelayedStartRequest;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.RepeatedStart;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.plan.PlanCard;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.asked.ScriptCard;
import dev.tasuki.slack.app.SlackApp;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.FixReference;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.slack.run.ScriptBlocks;
import dev.tasuki.starter.failure.FixStarts;
import dev.tasuki.starter.plan.Plans;
import dev.tasuki.starter.text.ParameterText;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.type.MomentText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** From a form or a typed line to the plan, and from its confirmation to the run. */
record StartDialog(
    RunService service, StartForm form, Function<PersonRequest, Optional<String>> incidentHere) {
  static final String PLAN = "tasuki.plan";

  private static final String NAME = "name";

  /**
   * A plan that a person was shown.
   *
   * @param request with the target and the digest of the definition
   * @param cause the same for two clicks on one button, so that they are one run
   * @param at when it is to start, unless that is now
   */
  record Shown(StartRequest request, String cause, Optional<Instant> at) {
    Shown(StartRequest request, String cause) {
      this(request, cause, Optional.empty());
    }
  }

  /** A line that lacks something opens the form. Nothing is changed without a confirmed plan. */
  SlackReply typed(PersonRequest visit, TypedCommand typed) {
    RunbookDefinition runbook = form.runbook(visit, typed.subject().orElseThrow());
    Shown asked = read(visit, runbook, typed);
    StartRequest request = asked.request();
    boolean plans = typed.verb().equals("plan");
    boolean lacks =
        runbook.parameters().stream()
            .anyMatch(one ->
                one.required() && Collections.disjoint(one.names(), request.parameters().keySet()));
    if (lacks || form.lacksTarget(runbook, request) || (typed.named().isEmpty() && !plans)) {
      return form.open(visit, request, asked.at(), List.of());
    }
    if (plans) {
      return plan(visit, asked);
    }
    if (!executes(request)) {
      return start(visit, asked);
    }
    PlanAnswer plan = service.plan(visit.person(), request);
    if (typed.confirmation().filter(given -> given.counts(plan)).isPresent()) {
      return start(visit, pinned(asked, plan));
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        visit.text(
            typed
                .confirmation()
                .map(given -> given.isOf(plan) ? "dialog.plan.mistyped" : "dialog.plan.other")
                .orElse("dialog.plan.first")));
    lines.addAll(words(visit, plan, asked));
    String value = Json.write(asked);
    boolean fitsButton = value.length() <= Block.Button.LONGEST_VALUE;
    // Whoever has typed a confirmation is told how to correct it.
    if (!fitsButton || typed.confirmation().isPresent()) {
      lines.add(howToConfirm(visit, typed.text(), plan));
    }
    return SlackReply.Said.of(
        lines,
        fitsButton
            ? List.of(
                new Block.Actions(
                    PLAN,
                    List.of(
                        Block.Button.of(visit.text("chat.button.start"), PLAN, value).primary())))
            : List.of());
  }

  private static String howToConfirm(PersonRequest visit, String command, PlanAnswer plan) {
    String again =
        SlackText.code(SlackApp.COMMAND + " " + command + " " + Confirmation.asked(plan), 2_800);
    return Plans.needsTypedTarget(plan)
        ? visit.text(
            "dialog.plan.confirm.name", visit.text("dialog.kind." + plan.target().kind()), again)
        : visit.text("dialog.plan.confirm.yes", again);
  }

  SlackReply filledIn(PersonRequest visit) {
    StartRequest request = here(visit, form.read(visit));
    Map<String, String> mistakes =
        ParameterFields.mistakes(
            visit, form.fields(visit, request.runbook()), request.parameters());
    return mistakes.isEmpty()
        ? plan(visit, new Shown(request, visit.request().clickId(), StartForm.time(visit)))
        : new SlackReply.Mistakes(mistakes);
  }

  /** Carries out what a diagnosis or a dry run only looked at. */
  SlackReply execute(PersonRequest visit) {
    RunView view = service.page(visit.person(), visit.request().value()).view();
    return plan(
        visit,
        new Shown(
            here(
                visit,
                new StartRequest(
                    view.runbook(),
                    Optional.of(view.target()).filter(Target::isPlace).map(Target::name),
                    view.parametersForExecution(),
                    Optional.of(Mode.EXECUTE.word()),
                    Optional.of(view.reasonForExecution()).filter(reason -> !reason.isEmpty()),
                    Optional.empty())),
            "slack-" + view.start().firstRunId()));
  }

  /** The plan of a run with the inputs of an earlier one; its form if something differs. */
  SlackReply again(PersonRequest visit, String run) {
    RepeatedStart again = service.repetition(visit.person(), run);
    return again.differences().isEmpty()
        ? plan(visit, new Shown(again.request(), visit.request().clickId()))
        : form.open(visit, again.request(), Optional.empty(), again.differences());
  }

  SlackReply typedAgain(PersonRequest visit, TypedCommand typed) {
    typed.allow();
    return again(visit, typed.subject().orElseThrow(() -> Declined.usage("dialog.again.usage")));
  }

  /** Leads to the approval request of a fix; to its plan or form if it cannot be started so. */
  SlackReply fix(PersonRequest visit, RunDialog runs) {
    FixReference offer = visit.carried(FixReference.class);
    FixStarts.FixStart fix = service.fix(visit.person(), offer.run(), offer.number());
    if (fix.started().isPresent()) {
      return runs.opened(visit, fix.started().get());
    }
    StartRequest request = here(visit, fix.request());
    String first = service.page(visit.person(), offer.run()).view().start().firstRunId();
    try {
      return plan(visit, new Shown(request, "slack-" + first + "-" + offer.number()));
    } catch (RunbookException e) {
      if (e.error() != RunbookError.PARAMETER_INVALID && e.error() != RunbookError.USAGE_WRONG) {
        throw e;
      }
      // The proposal leaves a parameter or the target to the responder.
      return form.open(visit, request);
    }
  }

  SlackReply plan(PersonRequest visit) {
    return plan(visit, visit.carried(Shown.class));
  }

  private SlackReply plan(PersonRequest visit, Shown asked) {
    PlanAnswer plan = service.plan(visit.person(), asked.request());
    List<Block> blocks = new ArrayList<>();
    blocks.add(
        Block.Row.of(
            "*"
                + visit.text("dialog.mode." + asked.request().mode().orElse(Mode.DRY_RUN.word()))
                + "*",
            Block.Button.of(visit.text("dialog.plan.edit"), StartForm.FORM, "edit")));
    blocks.addAll(Lines.sections(words(visit, plan, asked)));
    blocks.addAll(
        ScriptBlocks.of(
            ScriptCard.of(plan.scripts(), visit.language()),
            SlackMessage.LONGEST_BLOCKS,
            SlackText.code("tasuki plan " + plan.runbook(), 300),
            visit.language()));
    if (executes(asked.request()) && Plans.needsTypedTarget(plan)) {
      blocks.add(
          Block.Input.of(
              NAME, visit.text("dialog.plan.name", plan.target().name()), InputElement.line("")));
    }
    return visit.form("dialog.plan", PLAN, Json.write(pinned(asked, plan)), blocks);
  }

  SlackReply confirmed(PersonRequest visit) {
    Shown shown = visit.carried(Shown.class);
    if (executes(shown.request())) {
      PlanAnswer plan = service.plan(visit.person(), shown.request());
      if (Plans.needsTypedTarget(plan)
          && !TypedCommand.narrow(visit.request().field(NAME)).equals(plan.target().name())) {
        return visit.mistake(NAME, "dialog.plan.name.wrong", plan.target().name());
      }
    }
    return start(visit, shown);
  }

  private List<String> words(PersonRequest visit, PlanAnswer plan, Shown asked) {
    String title = form.runbook(visit, plan.runbook()).title();
    return Stream.concat(
            PlanWords.of(plan, title, asked.request(), visit.language()).stream(),
            asked.at().stream()
                .map(at ->
                    visit.text("dialog.delayed.plan", SlackText.date(at))
                        + " "
                        + visit.text("delayed.about")))
        .toList();
  }

  private SlackReply start(PersonRequest visit, Shown shown) {
    if (shown.at().isPresent()) {
      DelayedStartRequest later = new DelayedStartRequest(shown.request(), shown.at().get());
      return DelayedDialog.taken(visit, service.startLater(visit.person(), later, shown.cause()));
    }
    String title = form.runbook(visit, shown.request().runbook()).title();
    StartAnswer answer = service.start(visit.person(), shown.request(), shown.cause());
    List<String> lines = new ArrayList<>(List.of("*" + SlackText.line(title, 300) + "*"));
    lines.add(
        visit.text(
            answer.joined() ? "dialog.start.joined" : "dialog.start.started",
            SlackText.code(answer.id(), 300)));
    if (!answer.open().isEmpty()) {
      lines.add(visit.text("dialog.start.open", answer.target()));
    }
    Locale language = visit.language();
    lines.addAll(
        Lines.first(
            answer.open().stream()
                .map(open -> "• " + SlackText.line(PlanCard.openRun(open, language), 300))
                .toList(),
            5,
            visit.language()));
    return SlackReply.Said.of(
        lines,
        List.of(
            new Block.Actions(
                "started",
                List.of(
                    Block.Button.of(visit.text("dialog.open"), RunButtons.DETAILS, answer.id())))));
  }

  /** What is started in the channel of an incident belongs to it. */
  private StartRequest here(PersonRequest visit, StartRequest request) {
    return new StartRequest(
        request.runbook(),
        request.target(),
        request.parameters(),
        request.mode(),
        request.reason(),
        request.definition(),
        request.incident().or(() -> incidentHere.apply(visit)),
        request.drill());
  }

  private static Shown pinned(Shown asked, PlanAnswer plan) {
    return new Shown(
        asked
            .request()
            .confirmed(
                Optional.of(plan.target()).filter(Target::isPlace).map(Target::name),
                plan.definitionDigest()),
        asked.cause(),
        asked.at());
  }

  private static boolean executes(StartRequest request) {
    return request.mode().equals(Optional.of(Mode.EXECUTE.word()));
  }

  private static Instant time(String typed) {
    return MomentText.parse(typed).orElseThrow(() -> Declined.usage("dialog.delayed.time", typed));
  }

  private Shown read(PersonRequest visit, RunbookDefinition runbook, TypedCommand typed) {
    if (typed.words().size() > 1) {
      throw Declined.usage("dialog.typed.parameter", typed.words().get(1));
    }
    SortedMap<String, String> rest = new TreeMap<>(typed.named());
    Function<String, Optional<String>> take = name -> Optional.ofNullable(rest.remove(name));
    Optional<String> target = take.apply("target").map(name -> name.toLowerCase(Locale.ROOT));
    Optional<String> mode = take.apply("mode").map(name -> name.toLowerCase(Locale.ROOT));
    Optional<String> reason = take.apply("reason");
    SortedMap<String, Object> parameters = new TreeMap<>();
    for (Parameter parameter : runbook.parameters()) {
      for (String name : parameter.names()) {
        take.apply(name)
            .ifPresent(value -> parameters.put(name, ParameterText.tidy(parameter, value)));
      }
    }
    Optional<String> incident = take.apply("run.incident").or(() -> take.apply("incident"));
    Optional<String> drill = take.apply("run.drill").or(() -> take.apply("drill"));
    if (drill.isPresent() && !drill.get().matches("(?i)true|false")) {
      throw Declined.usage("dialog.typed.drill", drill.get());
    }
    Optional<Instant> at = take.apply("run.at").or(() -> take.apply("at")).map(StartDialog::time);
    if (!rest.isEmpty()) {
      throw new Declined(
          RunbookError.PARAMETER_INVALID, "dialog.start.parameter", runbook.id(), rest.firstKey());
    }
    StartRequest request =
        new StartRequest(
            runbook.id(),
            target,
            parameters,
            mode,
            reason,
            Optional.empty(),
            incident,
            drill.map(Boolean::valueOf));
    return new Shown(here(visit, request), visit.request().clickId(), at);
  }
}
