package dev.tasuki.starter.api;

import dev.tasuki.incidents.drill.DrillProgress;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.starter.drill.Drills;
import dev.tasuki.values.message.Text;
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

/** Drills, over HTTP. */
@Controller("/api/v1/drills")
@ExecuteOn(TaskExecutors.BLOCKING)
final class DrillRoutes {
  private final Drills drills;

  DrillRoutes(Drills drills) {
    this.drills = drills;
  }

  @Get
  List<DrillProgress> list(HttpRequest<?> request) {
    return drills.list(ApiAuthentication.personOf(request));
  }

  @Post
  @Consumes(MediaType.ALL)
  DrillProgress start(HttpRequest<?> request, @Body byte[] body) {
    return drills.start(ApiAuthentication.personOf(request), RequestBodies.drill(body));
  }

  @Post("/abort")
  @Consumes(MediaType.ALL)
  Answer abort(HttpRequest<?> request, @Body byte[] body) {
    drills.abort(ApiAuthentication.personOf(request), RequestBodies.drillAbort(body).word());
    return new Answer(true, Text.of("drill.aborting"));
  }
}
