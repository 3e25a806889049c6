package dev.tasuki.starter.console.inbox;

import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.api.TemporaryMeasure;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.starter.console.Reading;
import dev.tasuki.starter.console.form.ActionForm;
import dev.tasuki.starter.failure.OpenFailures;
import java.util.List;

/** What the first page shows above the inbox. Each part is read by itself. */
public record OpenProblems(
    Reading<OpenFailures.Found> failures,
    Reading<List<IncidentView>> incidents,
    Reading<List<Pause>> pauses,
    Reading<List<TemporaryMeasure>> measures) {
  public List<Reading<?>> parts() {
    return List.of(failures, incidents, pauses, measures);
  }

  /** Whether every part was read, and nothing is broken. A temporary measure is not a failure. */
  public boolean calm() {
    return failures
            .value()
            .filter(it -> it.failures().isEmpty() && !it.cut() && it.unheard().isEmpty())
            .isPresent()
        && incidents.value().filter(List::isEmpty).isPresent()
        && pauses.value().filter(List::isEmpty).isPresent();
  }

  /** The button that starts a fix. */
  public static ActionForm fixForm(String run, FixOffer offer) {
    return ActionForm.of(UserCommand.FIX, offer.label())
        .primary()
        .carrying("of", run)
        .carrying("offer", offer.number());
  }
}
