package dev.tasuki.starter.api;

import dev.tasuki.protocol.api.RunbookSummary;
import dev.tasuki.protocol.library.ReloadAnswer;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.trigger.AlertFailure;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.schedule.Schedules;
import dev.tasuki.starter.standing.StandingForecasts;
import dev.tasuki.values.error.RunbookException;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The loaded runbooks, over HTTP. */
@Controller("/api/v1/runbooks")
@ExecuteOn(TaskExecutors.BLOCKING)
final class RunbookRoutes {
  private final Runbooks runbooks;
  private final Allowances allowances;
  private final Audit audit;
  private final StandingForecasts standing;
  private final Schedules schedules;

  RunbookRoutes(
      Runbooks runbooks,
      Allowances allowances,
      Audit audit,
      StandingForecasts standing,
      Schedules schedules) {
    this.schedules = schedules;
    this.standing = standing;
    this.audit = audit;
    this.allowances = allowances;
    this.runbooks = runbooks;
  }

  /** The runbooks that have all of the given words in id, title, summary, category or alerts. */
  @Get
  List<RunbookSummary> list(HttpRequest<?> request, @QueryValue Optional<String> words) {
    Person caller = ApiAuthentication.personOf(request);
    List<String> wanted =
        Arrays.stream(words.orElse("").toLowerCase(Locale.ROOT).split("\\s+"))
            .filter(word -> !word.isEmpty())
            .toList();
    return runbooks.all().stream()
        .filter(runbook -> wanted.stream().allMatch(text(runbook)::contains))
        .map(RunbookRoutes::summary)
        .filter(one ->
            !Allowances.isClient(caller) || allowances.mayView(caller, one.id(), Target.none()))
        .toList();
  }

  /** Reads the folders, the bundle or the branch now. With any error, nothing changes. */
  @Post("/reload")
  @Consumes(MediaType.ALL)
  ReloadAnswer reload(HttpRequest<?> request) {
    Person caller = ApiAuthentication.personOf(request);
    try {
      allowances.checkReload(caller);
      ReloadAnswer answer = runbooks.reload(caller.name());
      List<String> loaded =
          Stream.concat(answer.runbooks().added().stream(), answer.runbooks().changed().stream())
              .toList();
      return answer.noting(
          Stream.concat(
                  standing.afterChangeOf(loaded, caller).stream(),
                  schedules.afterChangeOf(loaded, caller).stream())
              .toList());
    } catch (RunbookException e) {
      audit.refused("command", caller.name(), "reload", e);
      throw e;
    }
  }

  private static String text(StartableRunbook runbook) {
    RunbookDefinition definition = runbook.definition();
    return String.join(
            "\n",
            definition.id(),
            definition.title(),
            definition.category(),
            definition.summary().orElse(""),
            String.join(
                "\n", definition.triggers().stream().map(AlertFailure::withExamples).toList()))
        .toLowerCase(Locale.ROOT);
  }

  private static RunbookSummary summary(StartableRunbook runbook) {
    RunbookDefinition definition = runbook.definition();
    return new RunbookSummary(
        definition.id(),
        definition.title(),
        definition.category(),
        definition.owner(),
        runbook.risk(),
        alerts(definition));
  }

  /** The conditions of its triggers, as they are written. */
  private static List<String> alerts(RunbookDefinition definition) {
    return definition.triggers().stream().map(trigger -> trigger.when().text()).toList();
  }
}
