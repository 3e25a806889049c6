package dev.tasuki.incidents.model;

import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/**
 * What an incident keeps of the finding of a run. It is a copy, so that a report outlasts the run
 * and its signature covers the chart.
 *
 * @param object at fault, with its namespace; empty if no rule has named one
 * @param cause absent if the run has found none
 * @param series of the harm, as far as it was last measured; only of a run that is over
 * @param recovery the last measurement of the harm after a change
 */
public record IncidentFinding(
    String object,
    @BothLanguages Optional<Text> cause,
    Optional<RunFinding.Measured> series,
    @BothLanguages Optional<Text> recovery) {
  private static final int TEXT = 400;

  /**
   * Absent for a run that has found and measured nothing. It translates nothing, as workflows call
   * it.
   */
  static Optional<IncidentFinding> of(RunView run) {
    Optional<RunFinding.FoundFault> fault =
        run.results().finding().flatMap(it -> it.causes().stream().findFirst());
    Optional<Text> cause = fault.map(RunFinding.FoundFault::summary).or(() -> causeInOwnWords(run));
    Optional<RunFinding.Remeasured> recovery =
        run.results().finding().flatMap(RunFinding::recovery);
    Optional<RunFinding.Measured> series =
        recovery
            .flatMap(RunFinding.Remeasured::series)
            .or(() -> run.results().finding().flatMap(it -> it.series().stream().findFirst()))
            .filter(_ -> run.state().ended());
    if (cause.isEmpty() && series.isEmpty() && recovery.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new IncidentFinding(
            fault.map(FindingCard::place).orElse(""),
            cause.map(IncidentFinding::cut),
            series,
            recovery.map(it -> cut(it.summary()))));
  }

  /** The last message of a diagnosis is a cause only if the diagnosis names a fix for it. */
  private static Optional<Text> causeInOwnWords(RunView run) {
    String words = run.start().origin().map(FixOrigin::finding).orElse("");
    if (words.isEmpty() && run.results().fix().isPresent() && run.changes().isEmpty()) {
      words = run.result().english();
    }
    return words.isEmpty() ? Optional.empty() : Optional.of(Text.translated(words, ""));
  }

  private static Text cut(Text text) {
    return text.rewritten(words -> ShortText.of(words, TEXT));
  }

  IncidentFinding withoutSeries() {
    return new IncidentFinding(object, cause, Optional.empty(), recovery);
  }
}
