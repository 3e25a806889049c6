package dev.tasuki.starter.console.alert;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.protocol.api.AlertEntry;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.console.PageReply;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.Visits;
import dev.tasuki.starter.status.StatusService;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.util.List;

/** The alerts of the last seven days, and what became of each. */
@Controller(ConsoleLinks.ROOT + "/alerts")
@ConsoleOn
@ExecuteOn(TaskExecutors.BLOCKING)
final class AlertPageRoutes {
  private static final int PAGE = 50;
  private final Visits visits;
  private final StatusService status;

  AlertPageRoutes(Visits visits, StatusService status) {
    this.visits = visits;
    this.status = status;
  }

  @Get
  HttpResponse<?> show(HttpRequest<?> request) {
    return visits.show(request, this::page);
  }

  private PageReply page(Visit visit) {
    List<AlertEntry> entries =
        status.alerts(visit.person()).skip((visit.page() - 1L) * PAGE).limit(PAGE + 1L).toList();
    return new PageReply.Screen(
        "alerts", new AlertsPage(entries.stream().limit(PAGE).toList(), entries.size() > PAGE));
  }
}
