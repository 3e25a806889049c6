package dev.tasuki.starter.api;

import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.api.IncidentRequest;
import dev.tasuki.protocol.api.OpenIncidentRequest;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.starter.incident.Incidents;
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

/** Incidents over HTTP. */
@Controller("/api/v1/incidents")
@ExecuteOn(TaskExecutors.BLOCKING)
final class IncidentRoutes {
  private final Incidents incidents;

  IncidentRoutes(Incidents incidents) {
    this.incidents = incidents;
  }

  @Get
  List<IncidentView> list(HttpRequest<?> request) {
    String all = request.getParameters().getFirst("all").orElse("false");
    if (!List.of("true", "false").contains(all)) {
      throw BodyFields.wrong("all", all, Text.of("expected.bool"));
    }
    return incidents.list(ApiAuthentication.personOf(request), all.equals("true"));
  }

  @Post
  @Consumes(MediaType.ALL)
  IncidentView open(HttpRequest<?> request, @Body byte[] body) {
    OpenIncidentRequest open = RequestBodies.openIncident(body);
    return incidents.open(ApiAuthentication.personOf(request), open.opening(), open.clickId());
  }

  @Get("/{id}")
  IncidentView view(HttpRequest<?> request, String id) {
    return incidents.view(ApiAuthentication.personOf(request), id);
  }

  @Post("/{id}/commands")
  @Consumes(MediaType.ALL)
  Answer order(HttpRequest<?> request, String id, @Body byte[] body) {
    IncidentRequest order = RequestBodies.incidentCommand(body);
    return incidents.order(
        ApiAuthentication.personOf(request), id, order.command(), order.clickId());
  }
}
