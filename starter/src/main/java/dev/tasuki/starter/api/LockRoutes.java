package dev.tasuki.starter.api;

import dev.tasuki.api.LockSummary;
import dev.tasuki.record.Answer;
import dev.tasuki.record.Person;
import dev.tasuki.starter.run.RunLocks;
import dev.tasuki.starter.run.RunViewers;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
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

  /** The locks that some run has or waits for, by key, at most 100. */
  @Get
  List<LockSummary> list(HttpRequest<?> request) {
    return viewers.locks(ApiAuthentication.personOf(request), locks.list());
  }

  /** Takes a lock from a run that waits for people. */
  @Post("/take")
  @Consumes(MediaType.ALL)
  Answer take(HttpRequest<?> request, @Body byte[] body) {
    Person person = ApiAuthentication.personOf(request);
    return viewers.answer(person, () -> locks.take(person, RequestBodies.take(body)));
  }
}
