package dev.tasuki.starter.console.run;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.runs.file.RunFile;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.console.PageReply;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.Visits;
import dev.tasuki.starter.file.RunFiles;
import dev.tasuki.starter.output.RunOutputs;
import dev.tasuki.starter.run.Runs;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;

/** The list of a run's files, and their downloads. */
@Controller(ConsoleLinks.ROOT + "/runs/{id}/files")
@ConsoleOn
@ExecuteOn(TaskExecutors.BLOCKING)
final class RunFileRoutes {
  static final int BESIDE_RUN = 5;
  private static final int PER_PAGE = 50;

  private final Visits visits;
  private final Runs runs;
  private final RunOutputs outputs;

  RunFileRoutes(Visits visits, Runs runs, RunOutputs outputs) {
    this.visits = visits;
    this.runs = runs;
    this.outputs = outputs;
  }

  @Get
  HttpResponse<?> list(HttpRequest<?> request, String id) {
    return visits.show(
        request,
        visit -> new PageReply.Screen("files", files(visit, id).page(visit.page(), PER_PAGE)));
  }

  @Get("/{file}")
  HttpResponse<?> download(HttpRequest<?> request, String id, String file) {
    return visits.show(
        request,
        visit -> {
          RunFiles files = files(visit, id);
          RunFile found = files.find(file);
          return new PageReply.Download(
              found.name(), MediaType.APPLICATION_OCTET_STREAM, files.content(found));
        });
  }

  private RunFiles files(Visit visit, String id) {
    return outputs.files(runs.page(visit.person(), runs.find(visit.person(), id)));
  }
}
