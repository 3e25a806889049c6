package dev.tasuki.worker;

import dev.tasuki.values.json.Json;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;

/** Probes and metrics, on the worker's management port. */
@Controller
final class Management {
  private final Polling polling;
  private final WorkerCheckups rounds;
  private final PrometheusMeterRegistry registry;

  Management(Polling polling, WorkerCheckups rounds, PrometheusMeterRegistry registry) {
    this.polling = polling;
    this.rounds = rounds;
    this.registry = registry;
  }

  /** 200 while the process can answer at all. */
  @Get(value = "/health/live", produces = MediaType.APPLICATION_JSON)
  String live() {
    return "{\"status\":\"up\"}";
  }

  /** 200 while the worker asks Temporal for work and can do it; otherwise 503, with the reason. */
  @Get(value = "/health/ready", produces = MediaType.APPLICATION_JSON)
  HttpResponse<String> ready() {
    WorkerHealth health = WorkerHealth.of(polling, rounds);
    String body = Json.write(health);
    return health.ready()
        ? HttpResponse.ok(body)
        : HttpResponse.<String>status(HttpStatus.SERVICE_UNAVAILABLE).body(body);
  }

  @Get(value = "/metrics", produces = "text/plain; version=0.0.4; charset=utf-8")
  String metrics() {
    return registry.scrape();
  }
}
