package dev.tasuki.starter.api;

import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.api.TemporaryMeasure;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.run.RunViewers;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.listing.TemporaryMeasures;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.util.List;

/** Temporary measures, over HTTP. */
@Controller("/api/v1/temporary")
@ExecuteOn(TaskExecutors.BLOCKING)
final class TemporaryRoutes {
  private final Runs runs;
  private final TemporaryMeasures measures;
  private final RunViewers viewers;

  TemporaryRoutes(Runs runs, TemporaryMeasures measures, RunViewers viewers) {
    this.runs = runs;
    this.measures = measures;
    this.viewers = viewers;
  }

  /** What is still paused, pinned or bypassed, the oldest first, a page at a time. */
  @Get
  HttpResponse<List<TemporaryMeasure>> list(
      HttpRequest<?> request, @QueryValue(defaultValue = "1") int page) {
    Person person = ApiAuthentication.personOf(request);
    TemporaryMeasures.Page found = measures.of(runs.withTemporaryMeasure(person), page);
    MutableHttpResponse<List<TemporaryMeasure>> answer =
        HttpResponse.ok(viewers.measures(person, found.measures()));
    if (found.more() > 0) {
      answer.header(RunSummary.NEXT_PAGE, Integer.toString(page + 1));
      answer.header(RunSummary.LEFT_OUT, Integer.toString(found.more()));
    }
    return answer;
  }
}
