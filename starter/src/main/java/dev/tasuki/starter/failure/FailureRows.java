package dev.tasuki.starter.failure;

import dev.tasuki.protocol.api.OpenFailure;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.record.Mode;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.values.message.ShortText;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Makes one row of all runs that have found the same cause.
 *
 * @param all the recent runs
 * @param views of some of them, by id
 * @param titles of runbooks, by id
 */
record FailureRows(
    List<Listed> all, Map<String, RunView> views, Locale language, UnaryOperator<String> titles) {
  private static final int PARTS_OF_AN_ID = 3;
  private static final Comparator<Listed> OLDEST_FIRST =
      Comparator.comparing(run -> run.summary().started());

  /**
   * A run as Temporal lists it.
   *
   * @param alert the digest of its alert's identity
   * @param triaged the incident whose triage has started it
   * @param fixOf the diagnosis whose fix it is
   */
  record Listed(
      RunSummary summary,
      String environment,
      String subject,
      Instant since,
      Optional<String> alert,
      Optional<String> triaged,
      Optional<String> fixOf) {
    boolean isChild() {
      return summary.id().split(":", -1).length > PARTS_OF_AN_ID;
    }

    /** It has found nothing wrong, or has made a change that is not known to have been in vain. */
    boolean isSettled() {
      return summary.state().equals(RunState.NO_ACTION.word())
          || (summary.shownState().equals(RunState.DONE.word())
              && summary.mode().equals(Mode.EXECUTE.word()));
    }
  }

  /**
   * The runs of alerts that are not over, and of incidents that go on, the newest first.
   *
   * @param resolved when each alert was last reported as resolved
   */
  static List<Listed> open(
      List<Listed> all, Map<String, Instant> resolved, Predicate<String> isActive) {
    return all.stream()
        .filter(run -> !run.isChild() && run.fixOf().isEmpty() && !run.isSettled())
        .filter(
            run ->
                run.alert()
                    .map(
                        alert ->
                            resolved
                                .getOrDefault(alert, Instant.MIN)
                                .isBefore(run.summary().started()))
                    .orElseGet(() -> run.triaged().filter(isActive).isPresent()))
        .sorted(OLDEST_FIRST.reversed())
        .toList();
  }

  List<OpenFailure> of(List<Listed> open) {
    Set<String> explained =
        open.stream()
            .filter(this::explains)
            .flatMap(run -> run.alert().stream())
            .collect(Collectors.toSet());
    Map<List<Object>, List<Listed>> byCause =
        open.stream()
            .filter(run -> hasSomethingToSay(run, explained))
            .collect(Collectors.groupingBy(this::cause, LinkedHashMap::new, Collectors.toList()));
    return byCause.values().stream().flatMap(runs -> row(runs).stream()).toList();
  }

  /**
   * A triage also starts diagnoses that find nothing, and so may an alert that another of its runs
   * explains.
   */
  private boolean hasSomethingToSay(Listed run, Set<String> explained) {
    boolean foundNothing =
        run.summary().mode().equals(Mode.DIAGNOSE.word())
            && run.summary().state().equals(RunState.HANDED_OVER.word());
    return explains(run)
        || run.alert().filter(alert -> !foundNothing || !explained.contains(alert)).isPresent();
  }

  private boolean explains(Listed run) {
    return !offers(run).isEmpty() || card(run).filter(FindingCard::named).isPresent();
  }

  private List<Object> cause(Listed run) {
    Object cause =
        view(run)
            .map(
                view ->
                    view.results()
                        .finding()
                        .flatMap(it -> it.causes().stream().findFirst())
                        .<Object>map(
                            first -> List.of(first.kind(), first.namespace(), first.object()))
                        .orElseGet(() -> List.of(view.runbook(), view.parametersForExecution())))
            .orElse(run.summary().id());
    return List.of(run.summary().target(), cause);
  }

  /** Absent if a fix has worked since the latest of these runs began. */
  private Optional<OpenFailure> row(List<Listed> runs) {
    Set<String> ids = runs.stream().map(run -> run.summary().id()).collect(Collectors.toSet());
    List<Listed> fixes =
        all.stream()
            .filter(run -> !run.isChild() && run.fixOf().filter(ids::contains).isPresent())
            .toList();
    Optional<Listed> fix = fixes.stream().max(OLDEST_FIRST);
    Instant latest = runs.getFirst().summary().started();
    if (fix.filter(it -> it.isSettled() && it.summary().ended().filter(latest::isAfter).isEmpty())
        .isPresent()) {
      return Optional.empty();
    }
    // One runbook may have a fix for the cause that another has handed over, or one that the reader
    // may start.
    Listed shown =
        runs.stream()
            .filter(run -> !untried(run, fixes).isEmpty())
            .min(
                Comparator.comparing(
                    run ->
                        untried(run, fixes).stream().allMatch(it -> it.unavailable().isPresent())))
            .orElse(runs.getFirst());
    boolean underWay = fix.filter(it -> it.summary().ended().isEmpty()).isPresent();
    Optional<FindingCard> card = card(shown);
    return Optional.of(
        new OpenFailure(
            shown.summary(),
            titles.apply(shown.summary().runbook()),
            shown.environment(),
            runs.stream().map(Listed::since).min(Comparator.naturalOrder()).orElseThrow(),
            runs.stream()
                .flatMap(run -> view(run).flatMap(it -> it.start().alert()).stream())
                .map(AlertOrigin::name)
                .distinct()
                .toList(),
            card.map(FindingCard::object)
                .filter(object -> !object.isEmpty())
                .orElse(shown.subject()),
            card.map(FindingCard::harm)
                .filter(harm -> !harm.isEmpty())
                .or(
                    () ->
                        view(shown)
                            .flatMap(it -> it.start().alert())
                            .filter(it -> !it.summary().equals(it.name()))
                            .map(AlertOrigin::summary))
                .orElse(""),
            card.map(FindingCard::causeInOneLine)
                .or(
                    () ->
                        view(shown)
                            .filter(it -> it.state().ended())
                            .map(it -> ShortText.of(RunCard.of(it, language).result(), 300)))
                .orElse(""),
            underWay ? List.of() : untried(shown, fixes),
            fix.filter(it -> !it.isSettled()).map(Listed::summary)));
  }

  private List<FixOffer> offers(Listed run) {
    return view(run).stream()
        .flatMap(view -> FixOffer.shown(view, language).stream())
        .map(offer -> offer.titled(titles))
        .toList();
  }

  /**
   * A fix that has handed over since the diagnosis would do so again. Its own page says what is
   * next.
   */
  private List<FixOffer> untried(Listed diagnosis, List<Listed> fixes) {
    Set<String> tried =
        fixes.stream()
            .map(Listed::summary)
            .filter(
                fix ->
                    fix.state().equals(RunState.HANDED_OVER.word())
                        && fix.started().isAfter(diagnosis.summary().started()))
            .map(RunSummary::runbook)
            .collect(Collectors.toSet());
    List<FixOffer> offers = offers(diagnosis);
    List<String> runbooks = offers.stream().map(FixOffer::runbook).toList();
    // Of several offers of one runbook, the list of runs does not say which was tried.
    return offers.stream()
        .filter(
            it ->
                !tried.contains(it.runbook()) || Collections.frequency(runbooks, it.runbook()) > 1)
        .toList();
  }

  private Optional<FindingCard> card(Listed run) {
    return view(run).flatMap(view -> FindingCard.of(view, language));
  }

  private Optional<RunView> view(Listed run) {
    return Optional.ofNullable(views.get(run.summary().id()));
  }
}
