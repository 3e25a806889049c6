package dev.tasuki.starter.api;

import com.google.protobuf.UnsafeByteOperations;
import dev.tasuki.protocol.api.AlertEntry;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.alert.AlertAnswer;
import dev.tasuki.starter.alert.AlertEndpoint;
import dev.tasuki.starter.alert.RecentAlerts;
import dev.tasuki.starter.alert.sender.AlertDelivery;
import dev.tasuki.starter.run.RunViewers;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** HTTP routes to receive alerts and list their outcomes. */
@Controller
@ExecuteOn(TaskExecutors.BLOCKING)
final class AlertRoutes {
  private final AlertEndpoint endpoint;
  private final RecentAlerts recent;
  private final RunViewers viewers;
  private final Clock clock;

  AlertRoutes(AlertEndpoint endpoint, RecentAlerts recent, RunViewers viewers, Clock clock) {
    this.endpoint = endpoint;
    this.recent = recent;
    this.viewers = viewers;
    this.clock = clock;
  }

  /** 202 only once Temporal has every run of the post that can be started. */
  @Post("/alerts/{integration}")
  @Consumes(MediaType.ALL)
  HttpResponse<AlertAnswer> take(HttpRequest<?> request, String integration, @Body byte[] body) {
    AlertDelivery post =
        new AlertDelivery(
            AlertAuthentication.integrationOf(request),
            AlertAuthentication.headers(request),
            UnsafeByteOperations.unsafeWrap(body),
            clock.instant());
    return HttpResponse.<AlertAnswer>accepted()
        .body(endpoint.take(post, AlertAuthentication.peer(request)));
  }

  /** An entry without a runbook is for those who may view every runbook in production. */
  @Get("/api/v1/alerts")
  HttpResponse<List<AlertEntry>> list(
      HttpRequest<?> request,
      @QueryValue Optional<String> integration,
      @QueryValue Optional<String> outcome,
      @QueryValue Optional<String> name,
      @QueryValue(defaultValue = "50") int limit) {
    Person person = ApiAuthentication.personOf(request);
    List<AlertEntry> all =
        recent
            .list()
            .filter(entry -> integration.stream().allMatch(entry.what().integration()::equals))
            .filter(entry -> outcome.stream().allMatch(entry.what().outcome()::startsWith))
            .filter(entry -> name.stream().allMatch(entry.what().alert()::contains))
            .filter(entry -> viewers.mayView(person, entry.what().runbook(), entry.what().target()))
            .toList();
    int shown = Math.min(all.size(), Math.clamp(limit, 1, 2_000));
    MutableHttpResponse<List<AlertEntry>> answer =
        HttpResponse.ok(List.copyOf(all.subList(0, shown)));
    if (shown < all.size()) {
      answer.header(RunSummary.LEFT_OUT, Integer.toString(all.size() - shown));
    }
    return answer;
  }
}
