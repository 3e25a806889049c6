package dev.tasuki.starter.console;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;

/** An address below the console that no other route has. */
@Controller(ConsoleLinks.ROOT)
@ConsoleOn
@ExecuteOn(TaskExecutors.BLOCKING)
final class MissingPageRoute {
  private final Visits visits;

  MissingPageRoute(Visits visits) {
    this.visits = visits;
  }

  @Get("/{path:.+}")
  HttpResponse<?> missing(HttpRequest<?> request) {
    return visits.show(
        request,
        _ -> {
          throw new RunbookException(RunbookError.RUN_UNKNOWN, Text.of("console.no-page"));
        });
  }
}
