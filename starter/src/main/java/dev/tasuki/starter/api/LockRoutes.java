package dev.tasuki.starter.api;

import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.lock.RunLocks;
import dev.tasuki.starter.run.RunViewers;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.util.List;

/** Locks, over HTTP. A key has a slash in it, so that it stands in the body. */
@Controller("/api/v1/locks")
@ExecuteOn(TaskExecutors.BLOCKING)
final class LockRoutes {
  private final RunLocks locks;
  private final RunViewers viewers;

  LockRoutes(RunLocks locks, RunViewers viewers) {
    this.viewers = viewers;
    this.locks = locks;
  }

  /** The locks that some run has or waits for, by key, a page at a time. */
  @Get
  HttpResponse<List<LockSummary>> list(
      HttpRequest<?> request, @QueryValue(defaultValue = "1") int page) {
    RunLocks.Page found = locks.list(page);
    MutableHttpResponse<List<LockSummary>> answer =
        HttpResponse.ok(viewers.locks(ApiAuthentication.personOf(request), found.locks()));
    if (found.more() > 0) {
      answer.header(RunSummary.NEXT_PAGE, Integer.toString(page + 1));
      answer.header(RunSummary.LEFT_OUT, Integer.toString(found.more()));
    }
    return answer;
  }

  /** Takes a lock from a run that waits for responders. */
  @Post("/take")
  @Consumes(MediaType.ALL)
  Answer take(HttpRequest<?> request, @Body byte[] body) {
    Person person = ApiAuthentication.personOf(request);
    return viewers.answer(person, () -> locks.take(person, RequestBodies.take(body)));
  }
}
