package dev.tasuki.starter.console.runbook;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.protocol.api.DelayedStartRequest;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.RepeatedStart;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.plan.KnownText;
import dev.tasuki.runbook.plan.PlannedSteps;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.RunProposal;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.console.PagePaths;
import dev.tasuki.starter.console.PageReply;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.Visits;
import dev.tasuki.starter.console.form.ActionForm;
import dev.tasuki.starter.console.form.FileInputs;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.console.form.Input;
import dev.tasuki.starter.console.form.ParameterInputs;
import dev.tasuki.starter.delayed.DelayedStarts;
import dev.tasuki.starter.failure.RunsAgain;
import dev.tasuki.starter.file.FileUploads;
import dev.tasuki.starter.library.RunbookTitles;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.plan.Plans;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.StartChoices;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.text.ParameterText;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** From a runbook's form to its plan, and from the confirmed plan to the run. */
@Controller(ConsoleLinks.ROOT + "/runbooks/{id}")
@ConsoleOn
@ExecuteOn(TaskExecutors.BLOCKING)
final class StartRoutes {

  private final Visits visits;
  private final Runbooks runbooks;
  private final RunbookTitles titles;
  private final Runs runs;
  private final TemporalRuns temporal;
  private final RunsAgain again;
  private final DelayedStarts delayed;
  private final RunbookActivities activities;
  private final FileUploads uploads;

  StartRoutes(
      Visits visits,
      Runbooks runbooks,
      RunbookTitles titles,
      Runs runs,
      FileUploads uploads,
      TemporalRuns temporal,
      RunsAgain again,
      DelayedStarts delayed,
      RunbookActivities activities) {
    this.again = again;
    this.delayed = delayed;
    this.activities = activities;
    this.visits = visits;
    this.runbooks = runbooks;
    this.titles = titles;
    this.runs = runs;
    this.uploads = uploads;
    this.temporal = temporal;
  }

  @Get
  HttpResponse<?> show(HttpRequest<?> request, String id) {
    return visits.show(
        request,
        visit -> {
          Optional<RepeatedStart> repeated =
              visit.query().find("again").map(run -> again.of(visit.person(), run));
          if (repeated.filter(it -> !it.request().runbook().equals(id)).isPresent()) {
            throw visit.query().wrong("again");
          }
          StartRequest given =
              repeated.map(RepeatedStart::request).orElseGet(() -> offered(visit, id));
          return form(visit, id, given, repeated);
        });
  }

  @Post
  @Consumes(MediaType.ALL)
  HttpResponse<?> act(HttpRequest<?> request, String id, @Body byte[] body) {
    FileInputs files = new FileInputs(uploads, request, body);
    return visits.act(
        request,
        body,
        visit ->
            switch (visit.form().order()) {
              case "plan" -> plan(files.store(visit), id);
              case "edit" -> form(visit, id, typed(visit, id), Optional.empty());
              case "start" -> start(visit, id);
              default -> throw visit.form().wrong("do");
            },
        visit ->
            visit.form().order().equals("start")
                ? plan(visit, id)
                : form(visit, id, typed(files.withStored(visit), id), Optional.empty()));
  }

  private PageReply form(
      Visit visit, String id, StartRequest given, Optional<RepeatedStart> repeated) {
    PageWords words = visit.words();
    StartableRunbook startable = runbooks.get(id);
    RunbookDefinition runbook = titles.definition(startable, words.language());
    StartChoices choices = runs.choices(visit.person(), runbook);
    List<String> places = choices.targets();
    List<String> modes = choices.modes().stream().map(Mode::word).toList();
    Input target =
        Input.select("target", words.text("web.target"), places, name -> name)
            .holding(given.target().orElse(places.size() == 1 ? places.getFirst() : ""));
    ActionForm form =
        ActionForm.of("plan", words.text("web.plan.show"))
            .primary()
            .carrying(ParameterInputs.GIVEN, Json.write(startable.renamed(given.parameters())))
            .asking(runbook.target() == TargetKind.NONE ? List.of() : List.of(target))
            .asking(
                FileInputs.among(
                    ParameterInputs.of(
                        runbook.parameters().stream().map(startable::onAnyTarget).toList(),
                        startable.renamed(given.parameters()),
                        words),
                    runbook.parameters(),
                    words))
            .asking(
                Input.radio(
                        "mode",
                        words.text("web.mode"),
                        modes,
                        word -> words.text("web.mode." + word + ".about"))
                    .holding(choices.initialMode(given.mode())),
                Input.line("reason", words.text("web.reason"))
                    .optional()
                    .holding(given.reason().orElse("")),
                Input.line("incident", words.text("web.incident"))
                    .optional()
                    .holding(given.incident().orElse("")),
                Input.moment("at", words.text("delayed.field"), visit.form().picked("at"), words)
                    .optional()
                    .withHint(words.text("delayed.field.hint")));
    boolean drill = given.drill().orElse(false);
    PinnedRunbook pinned =
        startable
            .source()
            .map(it -> it.pin(words.language().getLanguage()))
            .orElseGet(startable::pin);
    return new PageReply.Screen(
        "runbook",
        new RunbookScreen(
            runbook,
            startable.risk(),
            FlowNode.of(
                PlannedSteps.of(
                    pinned,
                    KnownText.beforeAnyStart(words.language()).within(pinned.definition()))),
            Optional.of(drill ? form.carrying("drill", true) : form).filter(_ -> choices.any()),
            repeated,
            activities.of(visit, id)));
  }

  private PageReply plan(Visit visit, String id) {
    PageWords words = visit.words();
    StartRequest request = typed(visit, id);
    PlanAnswer plan = runs.plan(visit.person(), request);
    Optional<Instant> at = visit.form().picked("at");
    at.ifPresent(time -> DelayedStarts.checkTime(time, words.now()));
    String label =
        at.isPresent()
            ? words.text("delayed.button")
            : words.text("web.plan.start." + request.mode().orElseThrow());
    ActionForm start =
        carrying(ActionForm.of("start", label), visit.form())
            .primary()
            .carrying("definition", plan.definitionDigest());
    return new PageReply.Screen(
        "plan",
        new RunbookScreen.Plan(
            titles.of(id, words.language()),
            plan,
            request,
            at,
            needsTyping(request, plan)
                ? start.asking(
                    Input.line("confirm", words.text("web.plan.type", plan.target().name())))
                : start,
            carrying(ActionForm.of("edit", words.text("web.plan.edit")), visit.form())));
  }

  private PageReply start(Visit visit, String id) {
    StartRequest typed = typed(visit, id);
    StartRequest request = typed.confirmed(typed.target(), visit.form().get("definition"));
    PlanAnswer plan = runs.plan(visit.person(), request);
    if (needsTyping(request, plan)
        && !ParameterText.narrow(visit.form().get("confirm")).equals(plan.target().name())) {
      throw new RunbookException(
          RunbookError.CONFIRMATION_MISSING, Text.of("console.type-target", plan.target().name()));
    }
    Optional<Instant> at = visit.form().picked("at");
    if (at.isPresent()) {
      var _ =
          delayed.add(
              visit.person(),
              new DelayedStartRequest(request, at.get()),
              Optional.of(visit.form().clickId()));
      return new PageReply.Moved(PagePaths.delayedStarts(), visit.words().text("delayed.taken"));
    }
    StartAnswer answer = runs.start(visit.person(), request, Optional.of(visit.form().clickId()));
    return new PageReply.Moved(
        PagePaths.run(answer.id()),
        visit.words().text(answer.joined() ? "web.plan.joined" : "web.plan.started"));
  }

  private static boolean needsTyping(StartRequest request, PlanAnswer plan) {
    return request.mode().equals(Optional.of(Mode.EXECUTE.word())) && Plans.needsTypedTarget(plan);
  }

  /** Copies the submitted values into the form. */
  private static ActionForm carrying(ActionForm form, FormValues filled) {
    ActionForm whole = form;
    for (String name : filled.values().keySet()) {
      if (!Set.of("do", "token", "click", "definition", "confirm").contains(name)) {
        whole = whole.carrying(name, filled.exact(name).orElseThrow());
      }
    }
    return whole;
  }

  private StartRequest typed(Visit visit, String id) {
    FormValues form = visit.form();
    return new StartRequest(
        id,
        form.find("target"),
        ParameterInputs.read(runbooks.get(id).definition().parameters(), form),
        Optional.of(form.get("mode")),
        form.find("reason"),
        Optional.empty(),
        form.find("incident"),
        form.find("drill").map(_ -> true));
  }

  /** What a link fills in: from an incident, from a run that only looked, or from its proposal. */
  private StartRequest offered(Visit visit, String id) {
    FormValues query = visit.query();
    Optional<RunView> from =
        query
            .find("from")
            .map(run -> runs.page(visit.person(), runs.find(visit.person(), run)).view());
    boolean proposed = query.find("proposal").isPresent();
    Optional<SortedMap<String, Object>> parameters =
        proposed
            ? from.flatMap(run ->
                    run.results().proposals().stream().skip(query.number("proposal")).findFirst())
                .map(RunProposal::parameters)
            : from.map(run ->
                query
                    .find("offer")
                    .flatMap(_ -> FixOffer.of(run).stream().skip(query.number("offer")).findFirst())
                    .map(FixOffer::parameters)
                    .orElseGet(run::parametersForExecution));
    return new StartRequest(
        id,
        from.map(run -> run.target().name()).or(() -> query.find("target")),
        parameters.orElseGet(TreeMap::new),
        from.filter(_ -> !proposed).map(_ -> Mode.EXECUTE.word()),
        from.map(RunView::reasonForExecution),
        Optional.empty(),
        from.flatMap(run -> temporal.known(run.id()).incident()).or(() -> query.find("incident")),
        Optional.empty());
  }
}
