package dev.tasuki.starter.api;

import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.starter.breaker.Breakers;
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

/** HTTP routes to list and close the circuit breakers that stop alerts from starting runs. */
@Controller("/api/v1/breakers")
@ExecuteOn(TaskExecutors.BLOCKING)
final class BreakerRoutes {
  private final Breakers breakers;
  private final RunViewers viewers;

  BreakerRoutes(Breakers breakers, RunViewers viewers) {
    this.viewers = viewers;
    this.breakers = breakers;
  }

  /** The breakers that are open, by target and runbook. */
  @Get
  List<Breaker> list(HttpRequest<?> request) {
    return viewers.breakers(ApiAuthentication.personOf(request), breakers.list());
  }

  /** Lets alerts start a runbook again. */
  @Post("/close")
  @Consumes(MediaType.ALL)
  Answer close(HttpRequest<?> request, @Body byte[] body) {
    return breakers.close(ApiAuthentication.personOf(request), RequestBodies.close(body));
  }
}
