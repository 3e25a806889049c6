package dev.tasuki.starter.api;

import dev.tasuki.protocol.api.StandingView;
import dev.tasuki.starter.standing.StandingApprovals;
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

/** HTTP routes to list, request, grant and revoke standing approvals. */
@Controller("/api/v1/standing-approvals")
@ExecuteOn(TaskExecutors.BLOCKING)
final class StandingRoutes {
  private final StandingApprovals standing;

  StandingRoutes(StandingApprovals standing) {
    this.standing = standing;
  }

  @Get
  List<StandingView> list(HttpRequest<?> request) {
    return standing.list(ApiAuthentication.personOf(request));
  }

  @Get("/{id}")
  StandingView show(HttpRequest<?> request, String id) {
    return standing.show(ApiAuthentication.personOf(request), id);
  }

  @Post
  @Consumes(MediaType.ALL)
  StandingView request(HttpRequest<?> request, @Body byte[] body) {
    return standing.request(ApiAuthentication.personOf(request), RequestBodies.standing(body));
  }

  @Post("/{id}/grants")
  @Consumes(MediaType.ALL)
  StandingView grant(HttpRequest<?> request, String id, @Body byte[] body) {
    return standing.grant(ApiAuthentication.personOf(request), id, RequestBodies.grant(body));
  }

  @Post("/{id}/revocation")
  @Consumes(MediaType.ALL)
  StandingView revoke(HttpRequest<?> request, String id, @Body byte[] body) {
    return standing.revoke(
        ApiAuthentication.personOf(request), id, RequestBodies.revocation(body).reason());
  }
}
