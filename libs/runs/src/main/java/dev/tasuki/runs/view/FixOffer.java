package dev.tasuki.runs.view;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.record.Mode;
import dev.tasuki.runs.view.asked.ChangeWords;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.RunProposal;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * A follow-up run that an ended run offers.
 *
 * @param number its index among that run's offers, from 0
 * @param title what it would do, if the runbook says so
 * @param unavailable why its runbook cannot be started, which only a starter knows
 */
public record FixOffer(
    int number,
    String runbook,
    SortedMap<String, Object> parameters,
    Optional<String> title,
    Optional<String> unavailable) {
  private static final List<Risk> MILD = List.of(Risk.TEMPORARY, Risk.REVERSIBLE, Risk.DISRUPTIVE);

  public FixOffer {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
  }

  public FixOffer(
      int number, String runbook, SortedMap<String, Object> parameters, Optional<String> title) {
    this(number, runbook, parameters, title, Optional.empty());
  }

  /**
   * A run's offers: first to execute what it only diagnosed or previewed, then the runbooks that it
   * proposes.
   */
  public static List<FixOffer> of(RunView run) {
    List<FixOffer> offers = new ArrayList<>();
    if (run.start().mode() != Mode.EXECUTE && run.state() == RunState.DONE) {
      offers.add(new FixOffer(0, run.runbook(), run.parametersForExecution(), run.results().fix()));
    }
    for (RunProposal next :
        run.state().ended() ? run.results().proposals() : List.<RunProposal>of()) {
      // The finish that has named the fix has made the last proposal.
      boolean named =
          run.state() == RunState.HANDED_OVER && next.equals(run.results().proposals().getLast());
      offers.add(
          new FixOffer(
              offers.size(),
              next.runbook(),
              run.start()
                  .triage()
                  .map(it -> it.forExecution(next.parameters()))
                  .orElse(next.parameters()),
              run.results().fix().filter(_ -> named)));
    }
    return offers;
  }

  /** With the title of its runbook, unless it has one of its own. */
  public FixOffer titled(UnaryOperator<String> titles) {
    return new FixOffer(
        number,
        runbook,
        parameters,
        title.or(() -> Optional.of(titles.apply(runbook))),
        unavailable);
  }

  /** What users are told if the setting {@code shipped} leaves out its runbook. */
  public Text unlistedNote() {
    return Text.of("runbook.unlisted", runbook);
  }

  public FixOffer unavailableBecause(Optional<String> why) {
    return new FixOffer(number, runbook, parameters, title, why);
  }

  /**
   * Whether one click approves a request of this run: its approver has chosen the fix, or reads the
   * finding above it. What is dangerous and has no undo, or is irreversible, is confirmed again.
   */
  public static boolean isApprovedAtOnce(RunView run, OpenApproval request) {
    if (run.start().origin().isEmpty() || !request.confirm().isEmpty()) {
      return false;
    }
    if (request.risk() != Risk.DANGEROUS) {
      return MILD.contains(request.risk());
    }
    List<CoveredStep> dangerous =
        request.steps().stream().filter(step -> step.risk() == Risk.DANGEROUS).toList();
    return !dangerous.isEmpty()
        && dangerous.stream().allMatch(step -> ChangeWords.canBeUndone(step.undoText()));
  }
}
