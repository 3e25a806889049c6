package dev.tasuki.starter.console.standing;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.protocol.api.GrantRequest;
import dev.tasuki.protocol.api.StandingView;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.console.PagePaths;
import dev.tasuki.starter.console.PageReply;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.Visits;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.standing.StandingApprovals;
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
import java.util.Set;

/** The list of standing approvals, the page of each, and the form that asks for one. */
@Controller(ConsoleLinks.ROOT + "/standing")
@ConsoleOn
@ExecuteOn(TaskExecutors.BLOCKING)
final class StandingPageRoutes {
  private final Visits visits;
  private final StandingApprovals standing;

  StandingPageRoutes(Visits visits, StandingApprovals standing) {
    this.visits = visits;
    this.standing = standing;
  }

  @Get
  HttpResponse<?> list(HttpRequest<?> request) {
    return visits.show(
        request,
        visit ->
            new PageReply.Screen(
                "standing/list",
                new StandingScreen.Listing(
                    standing.list(visit.person()), standing.places(visit.person()))));
  }

  @Get("/request")
  HttpResponse<?> ask(HttpRequest<?> request) {
    return visits.show(request, this::requestPage);
  }

  @Post("/request")
  @Consumes(MediaType.ALL)
  HttpResponse<?> request(HttpRequest<?> request, @Body byte[] body) {
    return visits.act(
        request,
        body,
        visit -> moved(visit, standing.request(visit.person(), form(visit).request())),
        this::requestPage);
  }

  @Get("/{id}")
  HttpResponse<?> show(HttpRequest<?> request, String id) {
    return visits.show(request, visit -> page(visit, id));
  }

  @Post("/{id}")
  @Consumes(MediaType.ALL)
  HttpResponse<?> act(HttpRequest<?> request, String id, @Body byte[] body) {
    return visits.act(
        request, body, visit -> moved(visit, decide(visit, id)), visit -> page(visit, id));
  }

  private StandingView decide(Visit visit, String id) {
    FormValues form = visit.form();
    UserCommand command =
        form.command(Set.of(UserCommand.GRANT_STANDING, UserCommand.REVOKE_STANDING));
    return command == UserCommand.GRANT_STANDING
        ? standing.grant(
            visit.person(),
            id,
            new GrantRequest(form.number("revision"), form.get("digest"), form.get("reason")))
        : standing.revoke(visit.person(), id, form.get("reason"));
  }

  private static PageReply moved(Visit visit, StandingView view) {
    return new PageReply.Moved(PagePaths.standing(view.id()), visit.words().said(view.saysText()));
  }

  private PageReply page(Visit visit, String id) {
    return new PageReply.Screen(
        "standing/terms", new StandingScreen(standing.show(visit.person(), id)));
  }

  private PageReply requestPage(Visit visit) {
    return new PageReply.Screen("standing/request", form(visit));
  }

  private RequestForm form(Visit visit) {
    String from = visit.query().find("from").orElseThrow(() -> visit.query().wrong("from"));
    return new RequestForm(
        visit, standing.draft(visit.person(), from, visit.query().find("target")));
  }
}
