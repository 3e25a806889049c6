package dev.tasuki.starter.console.inbox;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.console.PageReply;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.Visits;
import dev.tasuki.starter.console.inbox.WaitingRuns.Row;
import dev.tasuki.starter.console.run.StepRow;
import dev.tasuki.starter.library.RunbookTitles;
import dev.tasuki.starter.run.RunOccasions;
import dev.tasuki.starter.run.RunPages;
import dev.tasuki.values.message.ShortText;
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
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sorts the waiting runs into the reader's and others'. Only the rows of one page are asked. */
@Controller(ConsoleLinks.ROOT)
@ConsoleOn
@ExecuteOn(TaskExecutors.BLOCKING)
final class InboxRoutes {
  private static final int PAGE = 15;

  private final Visits visits;
  private final WaitingRuns waiting;
  private final Allowances allowances;
  private final RunOccasions occasions;
  private final RunbookTitles titles;
  private final OpenProblemReads problems;
  private final FixClicks fixes;

  InboxRoutes(
      Visits visits,
      WaitingRuns waiting,
      Allowances allowances,
      RunOccasions occasions,
      RunbookTitles titles,
      OpenProblemReads problems,
      FixClicks fixes) {
    this.problems = problems;
    this.fixes = fixes;
    this.visits = visits;
    this.waiting = waiting;
    this.allowances = allowances;
    this.occasions = occasions;
    this.titles = titles;
  }

  @Get
  HttpResponse<?> show(HttpRequest<?> request) {
    return visits.show(request, this::page);
  }

  @Post
  @Consumes(MediaType.ALL)
  HttpResponse<?> fix(HttpRequest<?> request, @Body byte[] body) {
    return visits.act(request, body, fixes::answer, this::page);
  }

  private PageReply page(Visit visit) {
    LastKnown<WaitingRuns.Listing> listing = waiting.all();
    WaitingRuns.Listing all =
        listing.value().orElseGet(() -> new WaitingRuns.Listing(List.of(), false));
    Map<List<Object>, Boolean> visible = new HashMap<>();
    Map<Optional<String>, Person> commanding = new HashMap<>();
    Function<Row, Person> deciding =
        row ->
            row.waits().stream().anyMatch(wait -> wait.who().contains(IncidentView.COMMANDER))
                ? commanding.computeIfAbsent(
                    row.incident(), id -> occasions.deciding(visit.person(), id))
                : visit.person();
    Map<Boolean, List<Row>> yours =
        all.rows().stream()
            .filter(row ->
                visible.computeIfAbsent(
                    row.audience(), _ -> row.listed().visibleTo(visit.person(), allowances)))
            .collect(Collectors.partitioningBy(row -> isAsked(deciding.apply(row), row)));
    boolean others = visit.query().get("for").equals("others");
    List<Row> wanted = yours.getOrDefault(!others, List.of());
    List<Row> rows = wanted.stream().skip((visit.page() - 1L) * PAGE).limit(PAGE).toList();
    Map<String, RunView> views = waiting.views(rows);
    List<InboxPage.Item> items =
        rows.stream()
            .flatMap(row ->
                item(
                    visit,
                    deciding.apply(row),
                    row,
                    Optional.ofNullable(views.get(row.summary().id())))
                    .stream())
            .toList();
    int gone = rows.size() - items.size();
    return new PageReply.Screen(
        "inbox",
        new InboxPage(
            problems.of(visit.person(), visit.words()),
            listing,
            others,
            items,
            yours.getOrDefault(true, List.of()).size() - (others ? 0 : gone),
            yours.getOrDefault(false, List.of()).size() - (others ? gone : 0),
            wanted.size() > visit.page() * PAGE,
            all.cut()));
  }

  private boolean isAsked(Person person, Row row) {
    return row.waits().stream()
        .anyMatch(wait ->
            switch (wait.what()) {
              case QUESTION -> Quorum.inAny(person, wait.who());
              case HOLD ->
                  allowances.mayCommand(
                      person,
                      row.summary().runbook(),
                      row.summary().target(),
                      row.environment(),
                      row.summary().mode());
              case MESSAGE -> false;
            });
  }

  /** Empty for a run that has gone on since it was listed. */
  private Optional<InboxPage.Item> item(
      Visit visit, Person person, Row row, Optional<RunView> known) {
    String runbook = titles.of(row.summary().runbook(), visit.words().language());
    if (known.isEmpty()) {
      boolean held = row.summary().state().equals(RunState.HELD.word());
      return Optional.of(item(row, known, held ? "held" : "answer", runbook, runbook, ""));
    }
    RunView view = known.get();
    Stream<InboxPage.Item> approvals =
        view.open().approvals().stream()
            .map(it ->
                item(
                    row,
                    known,
                    RunPages.mayAnswer(person, view, it) ? "approval" : "other-approver",
                    it.ask(),
                    runbook,
                    it.risk().word()));
    Stream<InboxPage.Item> forms =
        view.open().forms().stream()
            .map(it -> item(row, known, "form", visit.words().said(it.promptText()), runbook, ""));
    Stream<InboxPage.Item> held =
        view.open().held().stream()
            .map(it ->
                item(
                    row,
                    known,
                    "held",
                    StepRow.title(view, it.path(), visit.words().language()),
                    runbook,
                    ""));
    return Stream.of(held, approvals, forms)
        .flatMap(items -> items)
        .min(Comparator.comparing(it -> it.kind().equals("other-approver")))
        // A view that is older than the row knows nothing of what the run waits for now.
        .or(() ->
            isOlder(view, row) ? item(visit, person, row, Optional.empty()) : Optional.empty());
  }

  private InboxPage.Item item(
      Row row, Optional<RunView> view, String kind, String headline, String runbook, String risk) {
    List<String> who =
        row.waits().stream().flatMap(wait -> wait.who().stream()).distinct().toList();
    return new InboxPage.Item(
        row.summary(),
        kind,
        ShortText.of(headline, 200),
        runbook,
        row.environment(),
        risk,
        who,
        row.incident(),
        view.map(it -> it.start().agent().isPresent())
            .orElseGet(() -> allowances.isAgent(new Person(row.summary().requester(), List.of()))),
        row.since());
  }

  private static boolean isOlder(RunView view, Row row) {
    return !view.state().ended()
        && view.answers().stream().noneMatch(answer -> !answer.at().isBefore(row.since()));
  }
}
