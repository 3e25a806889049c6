package dev.tasuki.starter.api;

import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.failure.FailureList;
import dev.tasuki.protocol.api.failure.FixAnswer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.failure.FixStarts;
import dev.tasuki.starter.failure.OpenFailures;
import dev.tasuki.starter.failure.Reruns;
import dev.tasuki.starter.schedule.Schedules;
import dev.tasuki.values.message.Text;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.util.List;
import java.util.Locale;

/** HTTP routes to list open failures and start their fixes. */
@Controller("/api/v1")
@ExecuteOn(TaskExecutors.BLOCKING)
final class FailureRoutes {
  private static final List<String> LANGUAGES = List.of("en", "ja");

  private final OpenFailures failures;
  private final FixStarts fixes;
  private final Reruns reruns;
  private final Schedules schedules;

  FailureRoutes(OpenFailures failures, FixStarts fixes, Reruns reruns, Schedules schedules) {
    this.schedules = schedules;
    this.reruns = reruns;
    this.failures = failures;
    this.fixes = fixes;
  }

  @Get("/failures")
  FailureList list(HttpRequest<?> request, @QueryValue(defaultValue = "en") String language) {
    if (!LANGUAGES.contains(language)) {
      throw BodyFields.wrong("language", language, Text.literal(String.join(", ", LANGUAGES)));
    }
    Person person = ApiAuthentication.personOf(request);
    OpenFailures.Found found = failures.of(person, Locale.of(language));
    return new FailureList(
        found.failures(), found.cut(), found.unheard(), schedules.needingAttention(person));
  }

  /** Starts what a run has proposed, or joins the open run of that proposal. */
  @Post("/runs/{id}/fixes/{number}")
  @Consumes(MediaType.ALL)
  FixAnswer fix(HttpRequest<?> request, String id, int number) {
    FixStarts.FixStart start = fixes.start(ApiAuthentication.personOf(request), id, number);
    return new FixAnswer(start.request(), start.started());
  }

  /** Starts a new run on the unfinished items of one that has ended. */
  @Post("/runs/{id}/rerun-failed")
  @Consumes(MediaType.ALL)
  StartAnswer rerun(HttpRequest<?> request, String id) {
    return reruns.start(ApiAuthentication.personOf(request), id);
  }
}
