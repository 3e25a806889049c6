package dev.tasuki.starter.console.inbox;

import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.api.OpenFailure;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.TemporaryMeasure;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.form.ActionForm;
import dev.tasuki.starter.failure.OpenFailures;
import java.util.List;

/** What the first page shows beside the waiting runs. Each part is read by itself. */
public record OpenProblems(
    LastKnown<OpenFailures.Found> failures,
    LastKnown<List<IncidentView>> incidents,
    LastKnown<List<Pause>> pauses,
    LastKnown<List<TemporaryMeasure>> measures,
    LastKnown<List<ScheduleSummary>> schedules) {
  public List<LastKnown<?>> parts() {
    return List.of(failures, incidents, pauses, measures, schedules);
  }

  /** Whether every part was read, and nothing is broken. A temporary measure is not a failure. */
  public boolean calm() {
    return failures
            .current()
            .filter(it -> it.failures().isEmpty() && !it.cut() && it.unheard().isEmpty())
            .isPresent()
        && incidents.current().filter(List::isEmpty).isPresent()
        && measures.current().isPresent()
        && schedules.current().filter(List::isEmpty).isPresent()
        && pauses.current().filter(List::isEmpty).isPresent();
  }

  /** The heading of a row. A run that cannot be read may say nothing but its subject. */
  public static String headline(OpenFailure failure, PageWords words) {
    return failure
        .headline()
        .orElseGet(() ->
            failure.object().isEmpty() ? words.text("web.failure.unnamed") : failure.object());
  }

  /** The button that starts a fix. */
  public static ActionForm fixForm(String run, FixOffer offer) {
    return ActionForm.of(UserCommand.FIX, offer.label())
        .primary()
        .carrying("of", run)
        .carrying("offer", offer.number());
  }
}
