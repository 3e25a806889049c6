package dev.tasuki.starter.console.runbook;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.runbook.search.RunbookSearch;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.console.PageReply;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.Visits;
import dev.tasuki.starter.console.runbook.RunbookScreen.Found;
import dev.tasuki.starter.library.RunbookTitles;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.oneoff.OneOffForms;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.starter.text.ParameterText;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The list of runbooks, and the search that Slack and the command line have. */
@Controller(ConsoleLinks.ROOT + "/runbooks")
@ConsoleOn
@ExecuteOn(TaskExecutors.BLOCKING)
final class RunbookSearchRoutes {
  private static final int LONGEST = 300;

  private final Visits visits;
  private final Runbooks runbooks;
  private final RunbookTitles titles;
  private final Runs runs;
  private final OneOffForms oneOff;

  RunbookSearchRoutes(
      Visits visits, Runbooks runbooks, RunbookTitles titles, Runs runs, OneOffForms oneOff) {
    this.oneOff = oneOff;
    this.runs = runs;
    this.visits = visits;
    this.runbooks = runbooks;
    this.titles = titles;
  }

  @Get
  HttpResponse<?> search(HttpRequest<?> request) {
    return visits.show(request, visit -> new PageReply.Screen("runbooks", listing(visit)));
  }

  private RunbookScreen.Listing listing(Visit visit) {
    String typed = Bounded.line(visit.query().get("q"), LONGEST);
    List<String> words =
        Stream.of(ParameterText.narrow(typed).split("[\\s\\p{Z}]+"))
            .filter(word -> !word.isEmpty())
            .toList();
    if (words.isEmpty()) {
      return startable(
          visit,
          "",
          runbooks.all().stream()
              .map(one -> found(visit, one))
              .sorted(Comparator.comparing(it -> it.runbook().category()))
              .toList(),
          false);
    }
    RunbookSearch.Found found =
        new RunbookSearch(runbooks.all().stream().flatMap(one -> one.source().stream()).toList())
            .search(words);
    boolean nearest = found.fitting().isEmpty();
    return startable(
        visit,
        typed,
        (nearest ? found.nearest() : found.fitting())
            .stream()
                .flatMap(one -> runbooks.find(one.runbook().definition().id()).stream())
                .map(one -> found(visit, one))
                .toList(),
        nearest);
  }

  /** Those that the reader may start, unless the address asks for all. */
  private RunbookScreen.Listing startable(
      Visit visit, String typed, List<Found> all, boolean nearest) {
    List<Found> shown =
        visit.query().find("all").isPresent()
            ? all
            : all.stream().filter(it -> runs.choices(visit.person(), it.runbook()).any()).toList();
    return new RunbookScreen.Listing(
        typed, shown, nearest, all.size() - shown.size(), oneOff.isOffered(visit.person()));
  }

  private Found found(Visit visit, StartableRunbook runbook) {
    return new Found(titles.definition(runbook, visit.words().language()), runbook.risk());
  }
}
