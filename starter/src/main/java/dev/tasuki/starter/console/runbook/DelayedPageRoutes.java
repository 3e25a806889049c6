package dev.tasuki.starter.console.runbook;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.console.PageReply;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.Visits;
import dev.tasuki.starter.console.form.ActionForm;
import dev.tasuki.starter.delayed.DelayedStarts;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.util.List;

/** The list of delayed starts, and their cancellation. */
@Controller(ConsoleLinks.ROOT + "/delayed")
@ConsoleOn
@ExecuteOn(TaskExecutors.BLOCKING)
final class DelayedPageRoutes {
  private static final int PAGE = 50;

  private final Visits visits;
  private final DelayedStarts delayed;

  DelayedPageRoutes(Visits visits, DelayedStarts delayed) {
    this.visits = visits;
    this.delayed = delayed;
  }

  @Get
  HttpResponse<?> show(HttpRequest<?> request) {
    return visits.show(request, this::page);
  }

  @Post
  @Consumes(MediaType.ALL)
  HttpResponse<?> cancel(HttpRequest<?> request, @Body byte[] body) {
    return visits.act(
        request,
        body,
        visit -> visit.back(delayed.cancel(visit.person(), visit.form().get("id"))),
        this::page);
  }

  private PageReply page(Visit visit) {
    List<DelayedStart> all = delayed.list(visit.person());
    List<DelayedPage.Row> rows =
        all.stream()
            .skip((visit.page() - 1L) * PAGE)
            .limit(PAGE)
            .map(start -> new DelayedPage.Row(start, actions(visit, start)))
            .toList();
    return new PageReply.Screen(
        "delayed/list", new DelayedPage(rows, all.size() > visit.page() * PAGE));
  }

  private List<ActionForm> actions(Visit visit, DelayedStart start) {
    if (start.state() != DelayedStart.State.WAITING || !delayed.mayCancel(visit.person(), start)) {
      return List.of();
    }
    return List.of(
        ActionForm.of(UserCommand.CANCEL_DELAYED, visit.words().text("delayed.cancel"))
            .danger()
            .carrying("id", start.id()));
  }
}
