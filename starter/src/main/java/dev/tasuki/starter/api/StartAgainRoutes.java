package dev.tasuki.starter.api;

import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.protocol.api.RepeatedStart;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.client.ClientStarts;
import dev.tasuki.starter.delayed.DelayedStarts;
import dev.tasuki.starter.failure.RunsAgain;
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
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** Starts that repeat an earlier run, and starts at a later time. */
@Controller("/api/v1")
@ExecuteOn(TaskExecutors.BLOCKING)
final class StartAgainRoutes {
  private final RunsAgain again;
  private final ClientStarts starts;
  private final DelayedStarts delayed;

  StartAgainRoutes(RunsAgain again, ClientStarts starts, DelayedStarts delayed) {
    this.again = again;
    this.starts = starts;
    this.delayed = delayed;
  }

  @Get("/runs/{id}/rerun")
  RepeatedStart repetition(HttpRequest<?> request, String id) {
    return again.of(ApiAuthentication.personOf(request), id);
  }

  @Post("/runs/{id}/rerun")
  @Consumes(MediaType.ALL)
  HttpResponse<StartAnswer> rerun(HttpRequest<?> request, String id) {
    Person caller = ApiAuthentication.personOf(request);
    StartAnswer answer = starts.start(caller, again.identical(caller, id), keyOf(request));
    return HttpResponse.<StartAnswer>accepted(URI.create(answer.links().api())).body(answer);
  }

  @Get("/delayed-starts")
  List<DelayedStart> list(HttpRequest<?> request) {
    return delayed.list(ApiAuthentication.personOf(request));
  }

  @Post("/delayed-starts")
  @Consumes(MediaType.ALL)
  DelayedStart add(HttpRequest<?> request, @Body byte[] body) {
    return delayed.add(
        ApiAuthentication.personOf(request), RequestBodies.delayedStart(body), keyOf(request));
  }

  @Post("/delayed-starts/{id}/cancel")
  @Consumes(MediaType.ALL)
  Answer cancel(HttpRequest<?> request, String id) {
    return delayed.cancel(ApiAuthentication.personOf(request), id);
  }

  static Optional<String> keyOf(HttpRequest<?> request) {
    return request.getHeaders().findFirst("Idempotency-Key").filter(key -> !key.isBlank());
  }
}
