package dev.tasuki.starter.console.runbook;

import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.Reading;
import dev.tasuki.starter.console.ResultLines;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.delayed.DelayedStarts;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.listing.RunFilter;
import dev.tasuki.starter.schedule.Schedules;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/** Reads the runs, the schedules and the delayed starts of one runbook for its page. */
@Singleton
final class RunbookActivities {
  private static final int LATEST = 5;

  private final Runs runs;
  private final ResultLines results;
  private final Schedules schedules;
  private final DelayedStarts delayed;

  RunbookActivities(Runs runs, ResultLines results, Schedules schedules, DelayedStarts delayed) {
    this.runs = runs;
    this.results = results;
    this.schedules = schedules;
    this.delayed = delayed;
  }

  RunbookActivity of(Visit visit, String runbook) {
    PageWords words = visit.words();
    return new RunbookActivity(
        Reading.of(words, () -> past(visit, runbook)),
        Reading.of(words, () -> schedules.list(visit.person(), runbook)),
        Reading.of(
            words,
            () ->
                delayed.list(visit.person()).stream()
                    .filter(start -> start.runbook().equals(runbook) && start.isNews())
                    .toList()));
  }

  private RunbookActivity.Past past(Visit visit, String runbook) {
    List<RunSummary> all =
        runs.list(visit.person(), RunFilter.ALL.ofRunbook(Optional.of(runbook))).runs();
    List<RunSummary> latest = all.stream().limit(LATEST).toList();
    return new RunbookActivity.Past(
        latest, results.of(latest, visit.words()), all.size(), RunbookActivity.Figures.of(all));
  }
}
