package dev.tasuki.starter.api;

import dev.tasuki.protocol.api.OneOffPlan;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.oneoff.Proposer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.client.ClientStarts;
import dev.tasuki.starter.oneoff.OneOffRuns;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.net.URI;

/** One-off runs, over HTTP. */
@Controller("/api/v1")
@ExecuteOn(TaskExecutors.BLOCKING)
final class OneOffRoutes {
  private final OneOffRuns oneOffs;
  private final ClientStarts clients;

  OneOffRoutes(OneOffRuns oneOffs, ClientStarts clients) {
    this.oneOffs = oneOffs;
    this.clients = clients;
  }

  /** The steps that a proposal becomes; nothing is started. */
  @Post("/one-off-plans")
  @Consumes(MediaType.ALL)
  OneOffPlan plan(HttpRequest<?> request, @Body byte[] body) {
    return oneOffs.plan(
        Proposer.of(ApiAuthentication.personOf(request)), RequestBodies.oneOff(body));
  }

  /** Starts a plan; the header {@code Idempotency-Key} makes a repeated request the same run. */
  @Post("/one-off-runs")
  @Consumes(MediaType.ALL)
  HttpResponse<StartAnswer> start(HttpRequest<?> request, @Body byte[] body) {
    Person caller = ApiAuthentication.personOf(request);
    StartAnswer answer =
        oneOffs.start(
            Proposer.of(caller), RequestBodies.oneOff(body), StartAgainRoutes.keyOf(request));
    clients.callBack(caller, answer.id());
    return HttpResponse.<StartAnswer>accepted(URI.create(answer.links().api())).body(answer);
  }
}
