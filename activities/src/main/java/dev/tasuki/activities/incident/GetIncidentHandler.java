package dev.tasuki.activities.incident;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.incident.GetIncident.Input;
import dev.tasuki.catalogue.incident.GetIncident.Output;
import dev.tasuki.catalogue.incident.GetIncident.Standing;
import dev.tasuki.catalogue.incident.GetIncident.Todo;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.report.ReportedChange;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.protocol.incident.IncidentAccess;
import dev.tasuki.runs.view.CleanUp;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.ShortText;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Reads an incident for a runbook.
 *
 * @param project for the tickets of incidents; empty for none
 */
public record GetIncidentHandler(
    IncidentAccess incidents, String project, Locale language, ZoneId zone)
    implements ReadingHandler<Input, Output> {
  private static final int LINE = 200;

  @Override
  public Output read(Input input, Attempt attempt) {
    IncidentView view = incidents.view(attempt.call().run(), input.id());
    String asking = attempt.call().run().workflowId() + ":";
    boolean restricted = !view.opening().restrictedTo().isEmpty();
    List<IncidentRun> changing =
        view.runs().stream().filter(run -> !run.changes().isEmpty()).toList();
    return new Output(
        ShortText.of(view.opening().title(), LINE),
        view.opening().service(),
        view.severity().word(),
        view.phase().word(),
        view.phaseSince(),
        view.detected(),
        view.commander().map(IncidentView.Said::by).orElse(""),
        restricted,
        language.getLanguage(),
        view.links().getOrDefault("ticket", ""),
        restricted || view.opening().drill() ? "" : project,
        view.runs().reversed().stream().limit(100).map(IncidentRun::id).toList().reversed(),
        changing.stream().map(IncidentRun::target).distinct().sorted().limit(100).toList(),
        changing.stream()
            .flatMap(run -> run.changes().stream())
            .map(RunChange::action)
            .distinct()
            .sorted()
            .limit(100)
            .toList(),
        ShortList.of(
            view.obstacles().stream()
                .filter(
                    it -> it.cause() != IncidentView.Cause.RUN || !asking.startsWith(it.id() + ":"))
                .map(it -> ShortText.of(IncidentWords.obstacle(it, view.runs()).in(language), 400))
                .toList(),
            19),
        view.missingFields(),
        view.prevention().stream()
            .filter(it -> it.done().isEmpty())
            .limit(50)
            .map(this::actionItem)
            .toList(),
        view.rule().review().word(),
        businessDaysAfter(view.phaseSince(), view.rule().reviewWithinDays()),
        standing(view));
  }

  /** Without failed rollbacks, which keep the incident open by themselves. */
  private static List<Standing> standing(IncidentView view) {
    List<Standing> all =
        view.runs().stream()
            .filter(run -> !run.open())
            .flatMap(run ->
                Bookkeeping.realChanges(run)
                    .filter(it -> it.undo() != UndoState.UNDONE && it.undo() != UndoState.DEBT)
                    .filter(it -> it.certain() && it.cleanUp().filter(CleanUp::done).isEmpty())
                    .map(it ->
                        new Standing(
                            run.runbook(),
                            ShortText.of(it.path(), 300),
                            it.action(),
                            ReportedChange.cleanupItem(run, it),
                            it.cleanUp().isPresent())))
            .toList();
    return all.subList(Math.max(0, all.size() - 100), all.size());
  }

  private Todo actionItem(IncidentView.Prevention it) {
    return new Todo(
        it.number(),
        ShortText.of(it.what(), LINE),
        it.owner(),
        LocalDate.ofInstant(it.due(), zone).toString(),
        ShortText.of(it.ticket(), LINE));
  }

  /** Monday to Friday; holidays are not known. */
  private Instant businessDaysAfter(Instant begin, int days) {
    return Stream.iterate(begin.atZone(zone).plusDays(1), day -> day.plusDays(1))
        .filter(day -> day.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0)
        .skip(Math.max(0, days - 1))
        .findFirst()
        .orElseThrow()
        .toInstant();
  }
}
