package dev.tasuki.runs.view;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.asked.ChangeWords;
import dev.tasuki.runs.view.asked.PreviewCards;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.RunProposal;
import dev.tasuki.runs.view.parts.UnavailableFix;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A follow-up run that an ended run offers.
 *
 * @param number its index among that run's offers, from 0
 * @param title what it would do, if the runbook says so
 * @param unavailable why the reader cannot start it; a front end then shows this and no button
 * @param remedy the command, chart value or rule that would allow it
 */
public record FixOffer(
    int number,
    String runbook,
    SortedMap<String, Object> parameters,
    Optional<String> title,
    Optional<String> unavailable,
    Optional<String> remedy) {
  private static final List<Risk> MILD = List.of(Risk.TEMPORARY, Risk.REVERSIBLE, Risk.DISRUPTIVE);

  public FixOffer {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
  }

  public FixOffer(
      int number, String runbook, SortedMap<String, Object> parameters, Optional<String> title) {
    this(number, runbook, parameters, title, Optional.empty(), Optional.empty());
  }

  /**
   * A run's offers: first to execute what it only diagnosed or previewed, then the runbooks that it
   * proposes.
   */
  public static List<FixOffer> of(RunView run) {
    List<FixOffer> offers = new ArrayList<>();
    if (run.start().mode() != Mode.EXECUTE
        && run.state() == RunState.DONE
        && run.alteredParameters().isEmpty()) {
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

  /** The offers as every front end shows them. Executing a runbook that only reads is no fix. */
  public static List<FixOffer> shown(RunView run, Locale language) {
    boolean onlyReads =
        run.results().unavailable().contains(UnavailableFix.onlyReads(run.runbook()));
    return of(run).stream()
        .filter(offer -> !(onlyReads && offer.runbook.equals(run.runbook())))
        .map(offer -> offer.explained(run, language))
        .toList();
  }

  private FixOffer explained(RunView run, Locale language) {
    Optional<UnavailableFix> why = run.results().whyUnavailable(runbook);
    return new FixOffer(
        number,
        runbook,
        parameters,
        title,
        why.map(it ->
            Text.of(
                    it.remedy().isPresent() ? "fix.unavailable.remedy" : "fix.unavailable",
                    it.reasonText())
                .in(language)),
        why.flatMap(UnavailableFix::remedy));
  }

  public String label() {
    return title.orElse(runbook);
  }

  /** Why it cannot be started, and then the remedy; empty if it can be. */
  public List<String> explanation() {
    return Stream.concat(unavailable.stream(), remedy.stream()).toList();
  }

  /** With the title of its runbook, unless it has one of its own. */
  public FixOffer titled(UnaryOperator<String> titles) {
    return new FixOffer(
        number,
        runbook,
        parameters,
        title.or(() -> Optional.of(titles.apply(runbook))),
        unavailable,
        remedy);
  }

  /**
   * Whether one click approves a request of this run: its approver has chosen the fix, or reads the
   * finding above it. What is dangerous and has no undo, or is irreversible, is confirmed again.
   */
  public static boolean isApprovedAtOnce(RunView run, OpenApproval request) {
    if (run.start().origin().isEmpty()
        || !request.confirm().isEmpty()
        || PreviewCards.destroy(request)) {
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
