package dev.tasuki.starter.api;

import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.view.ResultTable;
import dev.tasuki.runs.view.ReviewView;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.starter.client.ClientStarts;
import dev.tasuki.starter.decision.Decisions;
import dev.tasuki.starter.output.LogSearch;
import dev.tasuki.starter.output.RunOutput;
import dev.tasuki.starter.output.RunOutputs;
import dev.tasuki.starter.run.RunViewers;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.starter.run.listing.RunFilter;
import dev.tasuki.starter.run.listing.RunIndex;
import dev.tasuki.starter.run.listing.RunSearch;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Produces;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Runs, over HTTP. */
@Controller("/api/v1/runs")
@ExecuteOn(TaskExecutors.BLOCKING)
final class RunRoutes {
  private final Runs runs;
  private final Decisions decisions;
  private final Clock clock;
  private final RunViewers viewers;
  private final ClientStarts starts;
  private final RunOutputs outputs;
  private final RunSearch search;

  RunRoutes(
      Runs runs,
      Decisions decisions,
      ClientStarts starts,
      RunViewers viewers,
      RunOutputs outputs,
      RunSearch search,
      Clock clock) {
    this.search = search;
    this.outputs = outputs;
    this.starts = starts;
    this.viewers = viewers;
    this.runs = runs;
    this.decisions = decisions;
    this.clock = clock;
  }

  /**
   * A page of runs, the newest first. Where Temporal cannot search for them, a header names the
   * attribute that it lacks, and only its first 2,000 runs were looked at.
   */
  @Get
  HttpResponse<List<RunSummary>> list(
      HttpRequest<?> request,
      @QueryValue Optional<String> state,
      @QueryValue Optional<String> target,
      @QueryValue Optional<String> person,
      @QueryValue Optional<String> since,
      @QueryValue Optional<String> until,
      @QueryValue Optional<String> runbook,
      @QueryValue Optional<String> object,
      @QueryValue Optional<Integer> page) {
    RunFilter filter =
        RunFilter.read(state, target, person, since, until, page, clock.instant())
            .ofRunbook(runbook);
    Optional<String> wanted = object.map(String::strip).filter(it -> !it.isEmpty());
    if (wanted.isPresent()) {
      return about(ApiAuthentication.personOf(request), filter, wanted.get());
    }
    RunIndex.Page found = runs.list(ApiAuthentication.personOf(request), filter);
    MutableHttpResponse<List<RunSummary>> answer = HttpResponse.ok(found.runs());
    if (found.more()) {
      answer.header(RunSummary.NEXT_PAGE, Integer.toString(filter.page() + 1));
    }
    if (filter.searches()) {
      runs.missing().forEach(name -> answer.header(RunSummary.MISSING_ATTRIBUTE, name));
    }
    return answer;
  }

  private HttpResponse<List<RunSummary>> about(Person person, RunFilter filter, String object) {
    RunSearch.Found found = search.find(person, filter, List.of(object), (_, _) -> false);
    MutableHttpResponse<List<RunSummary>> answer =
        HttpResponse.ok(
            found.runs().stream()
                .skip((filter.page() - 1L) * RunFilter.PAGE)
                .limit(RunFilter.PAGE)
                .map(ListedRun::summary)
                .toList());
    if (found.runs().size() > filter.page() * RunFilter.PAGE) {
      answer.header(RunSummary.NEXT_PAGE, Integer.toString(filter.page() + 1));
    }
    if (found.unread() > 0) {
      answer.header(RunSummary.UNREAD, Integer.toString(found.unread()));
    }
    if (found.cut()) {
      answer.header(RunSummary.SEARCHED, Integer.toString(RunIndex.SEARCHED));
    }
    return answer;
  }

  /** Starts a run; the header {@code Idempotency-Key} makes a repeated request the same run. */
  @Post
  @Consumes(MediaType.ALL)
  HttpResponse<StartAnswer> start(HttpRequest<?> request, @Body byte[] body) {
    StartAnswer answer =
        starts.start(
            ApiAuthentication.personOf(request),
            RequestBodies.start(body),
            StartAgainRoutes.keyOf(request));
    URI place = URI.create(answer.links().api());
    return HttpResponse.<StartAnswer>accepted(place).body(answer);
  }

  /** One run; the id whole, or the beginning of its last part. */
  @Get("/{id}")
  RunPage show(
      HttpRequest<?> request,
      String id,
      @QueryValue(defaultValue = "false") boolean folded,
      @QueryValue Optional<String> item,
      @QueryValue Optional<String> state,
      @QueryValue Optional<Integer> page) {
    ItemSelection items =
        ItemSelection.read(item.orElse(""), state.orElse(""), page.map(RunFilter::page).orElse(0));
    RunPage run =
        runs.page(
            ApiAuthentication.personOf(request),
            find(request, id),
            Optional.of(items).filter(it -> folded || !it.equals(ItemSelection.SAMPLES)));
    return new RunPage(
        run.view(),
        run.links(),
        run.yours(),
        outputs.of(run).mayExist(),
        outputs.files(run).mayExist());
  }

  /** The ids of the logs of a run's scripts. */
  @Get("/{id}/output")
  List<String> scriptLogs(HttpRequest<?> request, String id) {
    return outputs.of(ApiAuthentication.personOf(request), find(request, id)).ids();
  }

  /** One of those logs, from the line after a number. */
  @Get("/{id}/output/{log}")
  ScriptLog scriptLog(
      HttpRequest<?> request, String id, String log, @QueryValue(defaultValue = "0") long after) {
    return outputs.of(ApiAuthentication.personOf(request), find(request, id)).log(log).after(after);
  }

  /** All those logs as plain text, or only their lines that have a text. */
  @Get("/{id}/log")
  @Produces(MediaType.ALL)
  HttpResponse<byte[]> log(
      HttpRequest<?> request, String id, @QueryValue(defaultValue = "") String search) {
    RunOutput output = outputs.of(ApiAuthentication.personOf(request), find(request, id));
    return download(LogSearch.plainText(new LogSearch(search).in(output)), LogSearch.TYPE);
  }

  /** An output that is a list, as CSV. */
  @Get("/{id}/tables/{name}")
  @Produces(MediaType.ALL)
  HttpResponse<byte[]> table(HttpRequest<?> request, String id, String name) {
    RunView run = runs.page(ApiAuthentication.personOf(request), find(request, id)).view();
    return download(ResultTable.named(run.results().outputs(), name).csv(), ResultTable.CSV_TYPE);
  }

  private static HttpResponse<byte[]> download(String text, String type) {
    return HttpResponse.ok(text.getBytes(StandardCharsets.UTF_8))
        .contentType(type)
        .header(HttpHeaders.CONTENT_DISPOSITION, "attachment")
        .header("X-Content-Type-Options", "nosniff");
  }

  /** Answers an open gate. */
  @Post("/{id}/decisions")
  @Consumes(MediaType.ALL)
  Answer decide(HttpRequest<?> request, String id, @Body byte[] body) {
    return decisions.decide(
        ApiAuthentication.personOf(request), find(request, id), RequestBodies.decision(body));
  }

  /** Answers an open form. */
  @Post("/{id}/answers")
  @Consumes(MediaType.ALL)
  Answer answer(HttpRequest<?> request, String id, @Body byte[] body) {
    return decisions.answer(
        ApiAuthentication.personOf(request), find(request, id), RequestBodies.answer(body));
  }

  /** Moves a held run on, or aborts a run. */
  @Post("/{id}/commands")
  @Consumes(MediaType.ALL)
  Answer command(HttpRequest<?> request, String id, @Body byte[] body) {
    return decisions.command(
        ApiAuthentication.personOf(request), find(request, id), RequestBodies.command(body));
  }

  /** What was passed by break-glass, and whether another person has reviewed it. */
  @Get("/{id}/review")
  ReviewView toReview(HttpRequest<?> request, String id) {
    String run = find(request, id);
    viewers.check(ApiAuthentication.personOf(request), run);
    return decisions.toReview(run);
  }

  /** A second person's review of it. */
  @Post("/{id}/review")
  @Consumes(MediaType.ALL)
  Answer review(HttpRequest<?> request, String id, @Body byte[] body) {
    return decisions.review(
        ApiAuthentication.personOf(request), find(request, id), RequestBodies.review(body));
  }

  private String find(HttpRequest<?> request, String id) {
    return runs.find(ApiAuthentication.personOf(request), id);
  }
}
