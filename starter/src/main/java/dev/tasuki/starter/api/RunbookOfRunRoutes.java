package dev.tasuki.starter.api;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.draft.RunbookOfRun;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Produces;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.nio.charset.StandardCharsets;

/** A one-off run as the files of a runbook, for whoever may view the run. */
@Controller("/api/v1/runs/{id}")
@ExecuteOn(TaskExecutors.BLOCKING)
final class RunbookOfRunRoutes {
  private final TasukiConfiguration configuration;
  private final Runs runs;
  private final TemporalRuns temporal;

  RunbookOfRunRoutes(TasukiConfiguration configuration, Runs runs, TemporalRuns temporal) {
    this.configuration = configuration;
    this.runs = runs;
    this.temporal = temporal;
  }

  @Get("/runbook")
  @Produces(MediaType.ALL)
  HttpResponse<byte[]> runbook(
      HttpRequest<?> request, String id, @QueryValue(defaultValue = "") String name) {
    return file(of(request, id, name).runbook(configuration.catalogue()));
  }

  @Get("/runbook-test")
  @Produces(MediaType.ALL)
  HttpResponse<byte[]> test(
      HttpRequest<?> request, String id, @QueryValue(defaultValue = "") String name) {
    return file(of(request, id, name).test());
  }

  private static HttpResponse<byte[]> file(String text) {
    return HttpResponse.ok(text.getBytes(StandardCharsets.UTF_8))
        .contentType("text/plain; charset=utf-8");
  }

  private RunbookOfRun of(HttpRequest<?> request, String id, String name) {
    if (name.length() > 63 || !name.matches("[a-z][a-z0-9]*(-[a-z0-9]+)*")) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG, Text.of("one-off.runbook-id", Bounded.line(name, 100)));
    }
    Person person = ApiAuthentication.personOf(request);
    RunView run = runs.page(person, runs.find(person, id)).view();
    if (!OneOff.is(run.runbook())) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG, Text.of("one-off.has-runbook", run.id(), run.runbook()));
    }
    return new RunbookOfRun(
        name,
        run.id(),
        temporal.input(run.id()).runbook(),
        run.start().reason(),
        configuration.language());
  }
}
