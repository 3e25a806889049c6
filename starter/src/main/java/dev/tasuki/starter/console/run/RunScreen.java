package dev.tasuki.starter.console.run;

import dev.tasuki.journal.chain.SignedHead;
import dev.tasuki.runs.finding.SeriesChart;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.ReviewView;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.runs.view.run.RunCard.Source;
import dev.tasuki.starter.console.Reading;
import dev.tasuki.starter.console.form.ActionForm;
import dev.tasuki.starter.file.RunFiles;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The page of a run.
 *
 * @param controls what the reader may do to the run as a whole
 * @param review of a gate that was passed without its approvals
 * @param evidence whether there is a journal to make it from
 * @param offersStanding whether the reader may ask for a standing approval with its values
 * @param offersAgain whether the reader may start it again with the same inputs
 * @param offersNextCommand whether it is a one-off run, and the reader may propose another
 * @param pauses that would keep an approved change from being made
 */
public record RunScreen(
    RunView run,
    String temporalUi,
    Optional<String> incident,
    List<Asked<OpenApproval>> approvals,
    List<Asked<HeldStep>> held,
    List<Asked<OpenForm>> forms,
    Optional<Asked<Reading<ReviewView>>> review,
    List<ActionForm> controls,
    List<FixOffer> next,
    List<StepRow> steps,
    boolean evidence,
    boolean offersStanding,
    boolean offersAgain,
    boolean offersNextCommand,
    Optional<FindingCard> card,
    List<SeriesChart> charts,
    Reading<RunFiles.Page> files,
    List<Pause> pauses,
    Reading<OutputScreen> output) {

  /** Something that the run waits for, and what the reader may do about it. */
  public record Asked<T>(T what, List<ActionForm> actions) {}

  /** The outermost run, if a step of another has started this one. */
  public Optional<String> parent() {
    return Optional.of(SignedHead.rootOf(run.id())).filter(root -> !root.equals(run.id()));
  }

  /**
   * Describes the run's problem, omitting the held steps, the card's alert and the result, which
   * are shown elsewhere.
   */
  public String wrong(RunCard told) {
    return card.isPresent()
        ? told.wrong(Source.HELD_STEP, Source.RESULT, Source.ALERT)
        : told.wrong(Source.HELD_STEP, Source.RESULT);
  }

  /** Whether it has ended with a message that its card does not show. */
  public boolean hasResult() {
    return run.state().ended() && (card.isEmpty() || !FindingCard.tellsResult(run));
  }

  /** The script never swaps one of these for another without telling the reader. */
  public String shown() {
    return Stream.of(
            approvals.stream()
                .map(it -> List.of(it.what().gate(), it.what().revision(), it.what().digest())),
            held.stream().map(it -> List.of("held", it.what().path(), it.what().revision())),
            forms.stream().map(it -> List.of("form", it.what().path(), it.what().revision())))
        .flatMap(keys -> keys)
        .map(key -> Json.digest(key).substring(7, 23))
        .collect(Collectors.joining(" "));
  }
}
