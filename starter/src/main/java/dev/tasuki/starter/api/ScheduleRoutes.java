package dev.tasuki.starter.api;

import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.starter.readiness.NightlyChecks;
import dev.tasuki.starter.schedule.Schedules;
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

/** Schedules and the nightly readiness, over HTTP. */
@Controller("/api/v1")
@ExecuteOn(TaskExecutors.BLOCKING)
final class ScheduleRoutes {
  private final Schedules schedules;
  private final NightlyChecks nights;

  ScheduleRoutes(Schedules schedules, NightlyChecks nights) {
    this.schedules = schedules;
    this.nights = nights;
  }

  @Get("/schedules")
  List<ScheduleSummary> list(HttpRequest<?> request) {
    return schedules.list(ApiAuthentication.personOf(request));
  }

  @Post("/schedules")
  @Consumes(MediaType.ALL)
  Answer pause(HttpRequest<?> request, @Body byte[] body) {
    return schedules.pause(ApiAuthentication.personOf(request), RequestBodies.schedule(body));
  }

  @Get("/readiness")
  ReadinessReport readiness(HttpRequest<?> request) {
    return nights.last(ApiAuthentication.personOf(request));
  }
}
