package dev.tasuki.starter.console.runbook;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.protocol.api.OneOffPlan;
import dev.tasuki.protocol.api.OneOffRequest;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.oneoff.Proposer;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.console.PagePaths;
import dev.tasuki.starter.console.PageReply;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.Visits;
import dev.tasuki.starter.console.form.ActionForm;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.console.form.Input;
import dev.tasuki.starter.oneoff.OneOffForms;
import dev.tasuki.starter.oneoff.OneOffRuns;
import dev.tasuki.starter.text.PastedText;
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
import java.util.Optional;
import java.util.stream.Stream;

/** From pasted commands to their steps, and from the confirmed steps to a one-off run. */
@Controller(ConsoleLinks.ROOT + "/one-off")
@ConsoleOn
@ExecuteOn(TaskExecutors.BLOCKING)
final class OneOffPageRoutes {
  private static final List<String> FIELDS =
      List.of("commands", "target", "reason", "runner", "host", "incident");

  private final Visits visits;
  private final OneOffRuns runs;
  private final OneOffForms forms;

  OneOffPageRoutes(Visits visits, OneOffRuns runs, OneOffForms forms) {
    this.visits = visits;
    this.runs = runs;
    this.forms = forms;
  }

  /** A link can name an earlier run or an incident, and cannot bring commands. */
  @Get
  HttpResponse<?> show(HttpRequest<?> request) {
    return visits.show(
        request,
        visit ->
            form(
                visit, forms.filled(visit.person(), OneOffForms.request("", visit.query()::find))));
  }

  @Post
  @Consumes(MediaType.ALL)
  HttpResponse<?> act(HttpRequest<?> request, @Body byte[] body) {
    return visits.act(
        request,
        body,
        visit ->
            switch (visit.form().order()) {
              case "plan" -> plan(visit);
              case "edit" -> edit(visit);
              case "start" -> start(visit);
              default -> throw visit.form().wrong("do");
            },
        this::edit);
  }

  private PageReply edit(Visit visit) {
    return form(visit, OneOffForms.request(commands(visit), visit.form()::find));
  }

  private PageReply form(Visit visit, OneOffRequest given) {
    PageWords words = visit.words();
    OneOffForms.Choices choices = forms.choices(visit.person());
    List<Input> scripts =
        List.of(
            Input.select("runner", words.text("view.one-off.runner"), choices.runners(), it -> it)
                .optional()
                .holding(given.runner().orElse(""))
                .withHint(words.text("view.one-off.runner.hint")),
            Input.line("host", words.text("view.one-off.host"))
                .optional()
                .holding(given.host().orElse(""))
                .withHint(words.text("view.one-off.host.hint")));
    return new PageReply.Screen(
        "oneoff/form",
        ActionForm.of("plan", words.text("view.one-off.show"))
            .primary()
            .asking(
                Input.of("code", "commands", words.text("view.one-off.commands"))
                    .holding(given.commands().orElse(""))
                    .withHint(words.text("view.one-off.commands.hint")),
                Input.select("target", words.text("web.target"), choices.targets(), it -> it)
                    .holding(given.target().orElse("")),
                Input.line("reason", words.text("web.reason")).holding(given.reason().orElse("")))
            .asking(choices.runners().isEmpty() ? List.of() : scripts)
            .asking(
                Input.line("incident", words.text("web.incident"))
                    .optional()
                    .holding(given.incident().orElse(""))));
  }

  private PageReply plan(Visit visit) {
    PastedText read = PastedText.of(commands(visit));
    OneOffPlan plan =
        runs.plan(
            Proposer.of(visit.person()), OneOffForms.request(read.text(), visit.form()::find));
    PageWords words = visit.words();
    return new PageReply.Screen(
        "oneoff/plan",
        new OneOffScreen(
            plan,
            Stream.concat(read.doubts().stream(), plan.notes().stream()).toList(),
            carrying(ActionForm.of("start", words.text("view.one-off.request")), visit.form())
                .primary()
                .carrying("digest", plan.digest()),
            carrying(ActionForm.of("edit", words.text("web.plan.edit")), visit.form())));
  }

  private PageReply start(Visit visit) {
    StartAnswer answer =
        runs.start(
            Proposer.of(visit.person()),
            OneOffForms.request(PastedText.of(commands(visit)).text(), visit.form()::find),
            Optional.of(visit.form().clickId()));
    return new PageReply.Moved(
        PagePaths.run(answer.id()),
        visit.words().text(answer.joined() ? "web.plan.joined" : "web.plan.started"));
  }

  private static String commands(Visit visit) {
    return visit.form().exact("commands").orElse("");
  }

  private static ActionForm carrying(ActionForm form, FormValues filled) {
    ActionForm whole = form;
    for (String name : FIELDS) {
      whole = whole.carrying(name, filled.exact(name).orElse(""));
    }
    return whole;
  }
}
