package dev.tasuki.starter.api;

import dev.tasuki.protocol.oncall.OnCallView;
import dev.tasuki.starter.oncall.OnCallShifts;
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

/** On-call schedules, over HTTP. */
@Controller("/api/v1/on-call")
@ExecuteOn(TaskExecutors.BLOCKING)
final class OnCallRoutes {
  private final OnCallShifts shifts;

  OnCallRoutes(OnCallShifts shifts) {
    this.shifts = shifts;
  }

  @Get
  List<OnCallView> list(HttpRequest<?> request) {
    return shifts.all(ApiAuthentication.personOf(request));
  }

  /** Takes over a shift, or gives it back. */
  @Post
  @Consumes(MediaType.ALL)
  OnCallView order(HttpRequest<?> request, @Body byte[] body) {
    return shifts.order(ApiAuthentication.personOf(request), RequestBodies.shift(body));
  }
}
