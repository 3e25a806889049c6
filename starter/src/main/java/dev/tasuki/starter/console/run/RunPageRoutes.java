package dev.tasuki.starter.console.run;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.finding.SeriesChart;
import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.ResultTable;
import dev.tasuki.runs.view.ReviewView;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.console.PagePaths;
import dev.tasuki.starter.console.PageReply;
import dev.tasuki.starter.console.Reading;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.Visits;
import dev.tasuki.starter.console.inbox.FixClicks;
import dev.tasuki.starter.console.inbox.WaitingRuns;
import dev.tasuki.starter.decision.Decisions;
import dev.tasuki.starter.failure.Reruns;
import dev.tasuki.starter.failure.RunsAgain;
import dev.tasuki.starter.library.RunbookTitles;
import dev.tasuki.starter.oneoff.OneOffForms;
import dev.tasuki.starter.output.LogSearch;
import dev.tasuki.starter.output.RunOutput;
import dev.tasuki.starter.output.RunOutputs;
import dev.tasuki.starter.pause.Switching;
import dev.tasuki.starter.run.RunPresence;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.standing.StandingApprovals;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.review.ReviewWorkflow;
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
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The page of a run. */
@Controller(ConsoleLinks.ROOT + "/runs/{id}")
@ConsoleOn
@ExecuteOn(TaskExecutors.BLOCKING)
final class RunPageRoutes {
  private static final int LOGS_BESIDE_RUN = 3;
  private static final int LOGS_PER_PAGE = 20;

  private final RunOutputs outputs;
  private final TasukiConfiguration configuration;
  private final Visits visits;
  private final Runs runs;
  private final TemporalRuns temporal;
  private final Decisions decisions;
  private final Allowances allowances;
  private final RunOrders orders;
  private final WaitingRuns inbox;
  private final RunbookTitles titles;
  private final FixClicks fixes;
  private final Reruns reruns;
  private final RunsAgain again;
  private final OneOffForms oneOff;
  private final Switching switching;
  private final StandingApprovals standing;

  RunPageRoutes(
      TasukiConfiguration configuration,
      Visits visits,
      Runs runs,
      TemporalRuns temporal,
      Decisions decisions,
      Allowances allowances,
      RunOrders orders,
      WaitingRuns inbox,
      RunbookTitles titles,
      FixClicks fixes,
      Reruns reruns,
      RunsAgain again,
      OneOffForms oneOff,
      Switching switching,
      StandingApprovals standing,
      RunOutputs outputs) {
    this.standing = standing;
    this.outputs = outputs;
    this.fixes = fixes;
    this.reruns = reruns;
    this.again = again;
    this.oneOff = oneOff;
    this.switching = switching;
    this.configuration = configuration;
    this.visits = visits;
    this.runs = runs;
    this.temporal = temporal;
    this.decisions = decisions;
    this.allowances = allowances;
    this.orders = orders;
    this.inbox = inbox;
    this.titles = titles;
  }

  @Get
  HttpResponse<?> show(HttpRequest<?> request, String id) {
    return visits.show(request, visit -> page(visit, id));
  }

  @Get("/output")
  HttpResponse<?> output(HttpRequest<?> request, String id) {
    return visits.show(request, visit -> new PageReply.Screen("output", outputScreen(visit, id)));
  }

  @Get("/log")
  HttpResponse<?> log(HttpRequest<?> request, String id) {
    return visits.show(
        request,
        visit -> {
          String run = runs.find(visit.person(), id);
          String text = LogSearch.plainText(logs(visit, outputs.of(visit.person(), run)));
          return new PageReply.Download(
              run + ".log", LogSearch.TYPE, text.getBytes(StandardCharsets.UTF_8));
        });
  }

  @Get("/tables/{name}")
  HttpResponse<?> table(HttpRequest<?> request, String id, String name) {
    return visits.show(
        request,
        visit -> {
          RunView run = runs.page(visit.person(), runs.find(visit.person(), id)).view();
          String csv = ResultTable.named(run.results().outputs(), name).csv();
          return new PageReply.Download(
              run.id() + "-" + name + ".csv",
              ResultTable.CSV_TYPE,
              csv.getBytes(StandardCharsets.UTF_8));
        });
  }

  @Post
  @Consumes(MediaType.ALL)
  HttpResponse<?> act(HttpRequest<?> request, String id, @Body byte[] body) {
    return visits.act(
        request,
        body,
        visit -> {
          if (visit.form().order().equals("fix")) {
            return fixes.answer(visit);
          }
          if (visit.form().order().equals(UserCommand.RERUN_FAILED.words())) {
            return new PageReply.Moved(PagePaths.run(reruns.start(visit.person(), id).id()), "");
          }
          String run = runs.find(visit.person(), id);
          Answer answer = orders.send(visit.person(), run, visit.form());
          inbox.changed(run);
          return visit.back(answer);
        },
        visit -> page(visit, id));
  }

  private PageReply page(Visit visit, String id) {
    ItemSelection items =
        ItemSelection.read(
            visit.query().get("item"),
            visit.query().get("state"),
            visit.query().find("page").isPresent() ? visit.page() : 0);
    RunPage page = runs.page(visit.person(), runs.find(visit.person(), id), Optional.of(items));
    RunView run = page.view();
    RunForms forms = new RunForms(visit, run, allowances, configuration.policy().breakGlass());
    return new PageReply.Screen(
        "run",
        new RunScreen(
            run,
            page.links().temporal(),
            temporal.known(run.id()).incident(),
            run.open().approvals().stream()
                .map(
                    it -> new RunScreen.Asked<>(it, forms.of(it, page.yours().contains(it.gate()))))
                .toList(),
            run.open().held().stream().map(it -> new RunScreen.Asked<>(it, forms.of(it))).toList(),
            run.open().forms().stream().map(it -> new RunScreen.Asked<>(it, forms.of(it))).toList(),
            review(visit, run)
                .map(it -> new RunScreen.Asked<>(it, it.value().map(forms::of).orElse(List.of()))),
            run.state().ended() ? forms.rerun() : forms.controls(),
            next(visit, run),
            StepRow.of(run, visit.words()),
            configuration.journal().isPresent(),
            standing.mayStartFrom(visit.person(), run),
            again.isOffered(visit.person(), run),
            OneOff.is(run.runbook()) && oneOff.isOffered(visit.person()),
            FindingCard.of(run, visit.words().language()),
            charts(run, visit.words().language()),
            Reading.of(visit.words(), () -> outputs.files(page).page(1, RunFileRoutes.BESIDE_RUN)),
            pauses(visit, run),
            Reading.of(
                visit.words(),
                () -> OutputScreen.page(run, outputs.of(page), 1, LOGS_BESIDE_RUN))));
  }

  private OutputScreen outputScreen(Visit visit, String id) {
    RunPage page = runs.page(visit.person(), runs.find(visit.person(), id));
    String log = visit.query().get("log");
    if (visit.query().find("q").isPresent()) {
      return OutputScreen.found(
          page.view(), logs(visit, outputs.of(page)), visit.page(), LOGS_PER_PAGE);
    }
    return log.isEmpty()
        ? OutputScreen.page(page.view(), outputs.of(page), visit.page(), LOGS_PER_PAGE)
        : new OutputScreen(page.view(), List.of(outputs.of(page).log(log)), false, true);
  }

  /** The logs that the address names, with the lines that it searches for. */
  private static Stream<ScriptLog> logs(Visit visit, RunOutput output) {
    LogSearch search = new LogSearch(visit.query().get("q"));
    Optional<String> one = visit.query().find("log");
    return one.isPresent() ? search.in(output.log(one.get())).stream() : search.in(output);
  }

  private static List<SeriesChart> charts(RunView run, Locale language) {
    List<Instant> changes = run.changes().stream().map(RunChange::at).toList();
    return run.results()
        .finding()
        .map(it -> SeriesChart.of(it, changes, language))
        .orElse(List.of());
  }

  /** The worker enforces a pause in any case, so the page does without one that cannot be read. */
  private List<Pause> pauses(Visit visit, RunView run) {
    if (run.open().approvals().isEmpty()) {
      return List.of();
    }
    return Reading.of(visit.words(), () -> switching.shown().paused())
        .value()
        .orElse(List.of())
        .stream()
        .filter(it ->
            it.scope() == SwitchScope.EVERYTHING
                || (it.scope() == SwitchScope.TARGET && it.name().equals(run.target().name())))
        .toList();
  }

  /**
   * The run's review. Only a run that used break-glass or made an unapproved change can have a
   * review.
   */
  private Optional<Reading<ReviewView>> review(Visit visit, RunView run) {
    boolean possible =
        run.answers().stream().anyMatch(answer -> answer.what().equals(GivenAnswer.BREAK_GLASS))
            || (configuration.policy().containFirst().isPresent() && run.changeCount() > 0);
    return possible && temporal.presence(ReviewWorkflow.idOf(run.id())) != RunPresence.NONE
        ? Optional.of(Reading.of(visit.words(), () -> decisions.toReview(run.id())))
        : Optional.empty();
  }

  private List<FixOffer> next(Visit visit, RunView run) {
    Locale language = visit.words().language();
    return FixOffer.shown(run, language).stream()
        .map(offer ->
            offer.titled(id ->
                id.equals(run.runbook())
                    ? Text.of("view.fix.own", titles.of(id, language)).in(language)
                    : titles.of(id, language)))
        .toList();
  }
}
