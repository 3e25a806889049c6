package dev.tasuki.starter.console.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.view.asked.DiffLine;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.console.PageReply;
import dev.tasuki.starter.console.Visits;
import dev.tasuki.starter.file.RunFiles;
import dev.tasuki.starter.output.RunOutputs;
import dev.tasuki.starter.run.Runs;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;

/** The page with the whole text of a preview. Its address has the digest of that text. */
@Controller(ConsoleLinks.ROOT + "/runs/{id}" + ConsoleLinks.PREVIEWS + "{digits}")
@ConsoleOn
@ExecuteOn(TaskExecutors.BLOCKING)
final class PreviewRoutes {
  private final Visits visits;
  private final Runs runs;
  private final RunOutputs outputs;

  PreviewRoutes(Visits visits, Runs runs, RunOutputs outputs) {
    this.visits = visits;
    this.runs = runs;
    this.outputs = outputs;
  }

  @Get
  HttpResponse<?> show(HttpRequest<?> request, String id, String digits) {
    return visits.show(
        request,
        visit -> {
          RunPage page = runs.page(visit.person(), runs.find(visit.person(), id));
          RunFiles files = outputs.files(page);
          String text = new String(files.content(files.preview(digits)), UTF_8);
          return new PageReply.Screen("preview", new PreviewScreen(page.view(), DiffLine.of(text)));
        });
  }
}
