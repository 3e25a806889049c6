package dev.tasuki.starter.console.history;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.console.PageReply;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.Reading;
import dev.tasuki.starter.console.ResultLines;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.Visits;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.console.form.Input;
import dev.tasuki.starter.console.history.HistoryPage.Listed;
import dev.tasuki.starter.console.history.HistoryPage.RunList;
import dev.tasuki.starter.delayed.DelayedStarts;
import dev.tasuki.starter.incident.Incidents;
import dev.tasuki.starter.library.RunbookTitles;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.starter.run.listing.RunFilter;
import dev.tasuki.starter.run.listing.RunSearch;
import dev.tasuki.starter.text.Bounded;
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
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The history, and the downloads of evidence. */
@Controller(ConsoleLinks.ROOT)
@ConsoleOn
@ExecuteOn(TaskExecutors.BLOCKING)
final class HistoryRoutes {
  private static final int PAGE = 25;
  private static final int DAYS = 30;
  private static final int LONGEST_SEARCH = 300;
  private static final String ZIP = "application/zip";

  private final TasukiConfiguration configuration;
  private final Visits visits;
  private final RunSearch search;
  private final DelayedStarts delayed;
  private final Incidents incidents;
  private final ConfiguredTargets targets;
  private final RunbookTitles titles;
  private final JournalReads journal;
  private final ResultLines results;

  HistoryRoutes(
      TasukiConfiguration configuration,
      Visits visits,
      RunSearch search,
      DelayedStarts delayed,
      Incidents incidents,
      ConfiguredTargets targets,
      RunbookTitles titles,
      JournalReads journal,
      ResultLines results) {
    this.results = results;
    this.configuration = configuration;
    this.visits = visits;
    this.search = search;
    this.delayed = delayed;
    this.incidents = incidents;
    this.targets = targets;
    this.titles = titles;
    this.journal = journal;
  }

  @Get("/history")
  HttpResponse<?> show(HttpRequest<?> request) {
    return visits.show(request, this::page);
  }

  @Post("/runs/{id}/evidence")
  @Consumes(MediaType.ALL)
  HttpResponse<?> evidenceOfRun(HttpRequest<?> request, String id, @Body byte[] body) {
    return visits.act(
        request, body, visit -> new PageReply.Download(id + ".zip", ZIP, journal.ofRun(visit, id)));
  }

  @Post("/incidents/{id}/evidence")
  @Consumes(MediaType.ALL)
  HttpResponse<?> evidenceOfIncident(HttpRequest<?> request, String id, @Body byte[] body) {
    return visits.act(
        request,
        body,
        visit ->
            new PageReply.Download(
                id + ".zip", ZIP, journal.ofIncident(visit, incidents.view(visit.person(), id))));
  }

  private PageReply page(Visit visit) {
    PageWords words = visit.words();
    FormValues query = visit.query();
    Optional<IncidentView> incident =
        query.find("incident").map(id -> incidents.view(visit.person(), id));
    ZonedDateTime today = words.now().atZone(words.zone()).truncatedTo(ChronoUnit.DAYS);
    Instant from =
        query
            .moment("from", words.zone())
            .or(() -> incident.map(HistoryRoutes::beginning))
            .orElse(today.minusDays(DAYS).toInstant());
    Instant lastDay = query.moment("to", words.zone()).orElse(today.toInstant());
    Instant until = lastDay.atZone(words.zone()).plusDays(1).toInstant();
    if (!from.isBefore(until)) {
      throw query.wrong("from");
    }
    RunFilter filter =
        RunFilter.read(
                query.find("state"),
                query.find("target"),
                query.find("member"),
                Optional.of(from.toString()),
                Optional.of(until.toString()),
                Optional.empty(),
                words.now())
            .ofRunbook(query.find("runbook"));
    Predicate<String> ofIncident =
        run ->
            incident
                .map(it ->
                    it.runs().stream().anyMatch(one -> (run + ":").startsWith(one.id() + ":")))
                .orElse(true);
    return new PageReply.Screen(
        "history",
        new HistoryPage(
            filters(visit, from, lastDay),
            Reading.of(words, () -> upcoming(visit, filter)),
            Reading.of(words, () -> runs(visit, filter, ofIncident)),
            Reading.of(
                words,
                () ->
                    Charts.times(
                        incident.map(List::of).orElseGet(() -> incidents(visit, filter, from)),
                        from,
                        until,
                        words)),
            configuration
                .journal()
                .map(_ ->
                    Reading.of(
                        words, () -> journal.activity(visit.person(), filter, ofIncident)))));
  }

  private List<DelayedStart> upcoming(Visit visit, RunFilter filter) {
    return delayed.list(visit.person()).stream()
        .filter(DelayedStart::isNews)
        .filter(start -> filter.runbook().map(start.runbook()::equals).orElse(true))
        .filter(start -> filter.target().map(start.target().name()::equals).orElse(true))
        .filter(start -> filter.person().map(start.requester()::equals).orElse(true))
        .toList();
  }

  /** A run may have begun before its incident. */
  private static Instant beginning(IncidentView incident) {
    return incident.runs().stream()
        .map(IncidentRun::started)
        .reduce(incident.opened(), (a, b) -> a.isBefore(b) ? a : b)
        .minus(Duration.ofDays(1));
  }

  private List<IncidentView> incidents(Visit visit, RunFilter filter, Instant from) {
    return incidents.since(visit.person(), from).stream()
        .filter(it -> filter.target().map(it.opening().targets()::contains).orElse(true))
        .filter(it ->
            filter
                .person()
                .map(name -> it.log().stream().anyMatch(entry -> entry.by().equals(name)))
                .orElse(true))
        .toList();
  }

  private RunList runs(Visit visit, RunFilter filter, Predicate<String> ofIncident) {
    Locale language = visit.words().language();
    List<String> words =
        Stream.of(folded(Bounded.line(visit.query().get("q"), LONGEST_SEARCH)).split("\\s+", -1))
            .filter(word -> !word.isEmpty())
            .toList();
    RunSearch.Found found =
        search.find(
            visit.person(),
            filter,
            words,
            (run, word) -> text(listed(run, language)).contains(word));
    List<Listed> all =
        found.runs().stream()
            .filter(run -> ofIncident.test(run.id()))
            .map(run -> listed(run, language))
            .toList();
    List<Listed> page = all.stream().skip((visit.page() - 1L) * PAGE).limit(PAGE).toList();
    return new RunList(
        page,
        results.of(page.stream().map(Listed::run).toList(), visit.words()),
        all.size(),
        all.size() > visit.page() * PAGE,
        found.cut(),
        found.unread(),
        Charts.outcomes(all.stream().map(Listed::run).toList(), id -> titles.of(id, language)));
  }

  private Listed listed(ListedRun run, Locale language) {
    return new Listed(
        run.summary(),
        titles.of(run.run().getWorkflowType(), language),
        run.subject(),
        run.incident());
  }

  /** What a search finds without reading the run. */
  private static String text(Listed run) {
    return folded(
        String.join(
            " ",
            run.title(),
            run.subject(),
            run.run().id(),
            run.run().target(),
            run.run().requester(),
            run.run().accountable(),
            run.incident().orElse("")));
  }

  private static String folded(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
  }

  private List<Input> filters(Visit visit, Instant from, Instant lastDay) {
    PageWords words = visit.words();
    List<String> states = Stream.of(RunState.values()).map(RunState::word).toList();
    Stream<Input> days =
        Stream.of(
            Input.of("date", "from", words.text("web.history.from"))
                .holding(LocalDate.ofInstant(from, words.zone()).toString()),
            Input.of("date", "to", words.text("web.history.to"))
                .holding(LocalDate.ofInstant(lastDay, words.zone()).toString()));
    Stream<Input> others =
        Stream.of(
                Input.line("q", words.text("web.history.words")),
                Input.line("runbook", words.text("web.runbook")),
                Input.select(
                    "target",
                    words.text("web.target"),
                    targets.all().stream().map(Target::name).toList(),
                    name -> name),
                Input.line("member", words.text("web.member")),
                Input.line("incident", words.text("web.incident")),
                Input.select("state", words.text("web.state"), states, words::state))
            .map(input -> input.holding(visit.query().get(input.name())));
    return Stream.concat(days, others).map(Input::optional).toList();
  }
}
