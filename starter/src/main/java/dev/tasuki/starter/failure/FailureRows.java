package dev.tasuki.starter.failure;

import dev.tasuki.protocol.api.OpenFailure;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.doctor.ListedAlerts;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.values.message.ShortText;
import java.time.Instant;
import java.util.ArrayList;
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
import java.util.stream.Stream;

/**
 * Makes one row of all runs that are about the same outage.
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
    Optional<String> episode() {
      return alert.map(it -> ListedAlerts.episode(it, since));
    }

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
   * @param ended the episodes that Alertmanager no longer lists
   */
  static List<Listed> open(
      List<Listed> all,
      Map<String, Instant> resolved,
      Set<String> ended,
      Predicate<String> isActive) {
    return all.stream()
        .filter(run -> !run.isChild() && run.fixOf().isEmpty() && !run.isSettled())
        .filter(run -> run.episode().filter(ended::contains).isEmpty())
        .filter(run ->
            run.alert()
                .map(alert ->
                    resolved.getOrDefault(alert, Instant.MIN).isBefore(run.summary().started()))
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
    List<Listed> telling = open.stream().filter(run -> hasSomethingToSay(run, explained)).toList();
    RelatedRuns related = new RelatedRuns(views, this::isSymptom);
    List<List<Listed>> unfixed =
        related.group(telling.stream().filter(run -> !isSymptom(run)).toList()).stream()
            .filter(runs -> !isFixed(runs))
            .toList();
    Map<Optional<List<Listed>>, List<Listed>> symptoms =
        telling.stream()
            .filter(this::isSymptom)
            .collect(Collectors.groupingBy(run -> related.explaining(run, unfixed)));
    return Stream.concat(
            unfixed.stream(),
            related
                .group(symptoms.getOrDefault(Optional.<List<Listed>>empty(), List.of()))
                .stream())
        .sorted(Comparator.comparing(List::getFirst, OLDEST_FIRST.reversed()))
        .map(runs -> row(runs, symptoms.getOrDefault(Optional.of(runs), List.of())))
        .toList();
  }

  private boolean isSymptom(Listed run) {
    return run.summary().mode().equals(Mode.DIAGNOSE.word())
        && card(run).filter(FindingCard::named).isEmpty()
        && offers(run).stream().noneMatch(FixStarts::isFix)
        && fixesOf(List.of(run)).isEmpty();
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

  private List<Listed> fixesOf(List<Listed> runs) {
    Set<String> ids = runs.stream().map(run -> run.summary().id()).collect(Collectors.toSet());
    return all.stream()
        .filter(run -> run.fixOf().filter(ids::contains).isPresent() && !run.isChild())
        .toList();
  }

  /** Whether a fix has worked since the latest of these runs began. */
  private boolean isFixed(List<Listed> runs) {
    Instant latest = runs.getFirst().summary().started();
    return fixesOf(runs).stream()
        .max(OLDEST_FIRST)
        .filter(it -> it.isSettled() && it.summary().ended().filter(latest::isAfter).isEmpty())
        .isPresent();
  }

  /**
   * One runbook may have a fix for the cause that another has handed over, or one that the reader
   * may start.
   */
  private Listed mostUseful(List<Listed> runs, List<Listed> fixes) {
    Comparator<List<FixOffer>> bestFirst =
        Comparator.comparing((List<FixOffer> offers) -> offers.stream().noneMatch(FixStarts::isFix))
            .thenComparing(offers -> offers.stream().allMatch(it -> it.unavailable().isPresent()));
    return runs.stream()
        .filter(run -> !untried(run, fixes).isEmpty())
        .min(Comparator.comparing(run -> untried(run, fixes), bestFirst))
        .orElse(runs.getFirst());
  }

  /** The symptoms add only their alerts. */
  private OpenFailure row(List<Listed> runs, List<Listed> symptoms) {
    List<Listed> members = Stream.concat(runs.stream(), symptoms.stream()).toList();
    List<Listed> fixes = fixesOf(runs);
    Optional<Listed> fix = fixes.stream().max(OLDEST_FIRST);
    boolean underWay = fix.filter(it -> it.summary().ended().isEmpty()).isPresent();
    Listed shown = mostUseful(runs, fixes);
    Optional<FindingCard> card = card(shown);
    Optional<String> reported =
        alert(shown)
            .filter(it -> !it.summary().isBlank() && !it.summary().equals(it.name()))
            .map(AlertOrigin::summary);
    List<OpenFailure.AlertCount> alerts = counted(members);
    return new OpenFailure(
        shown.summary(),
        titles.apply(shown.summary().runbook()),
        shown.environment(),
        members.stream().map(Listed::since).min(Comparator.naturalOrder()).orElseThrow(),
        alerts.stream().map(OpenFailure.AlertCount::name).toList(),
        card.map(FindingCard::object).filter(object -> !object.isEmpty()).orElse(shown.subject()),
        card.map(FindingCard::harm).filter(harm -> !harm.isEmpty()).or(() -> reported).orElse(""),
        card.map(FindingCard::causeInOneLine).or(() -> result(shown)).orElse(""),
        card.map(FindingCard::basis).filter(basis -> !basis.isEmpty()),
        underWay ? List.of() : untried(shown, fixes),
        fix.filter(it -> !it.isSettled()).map(Listed::summary),
        card.filter(FindingCard::named)
            .map(FindingCard::causeInOneLine)
            .or(() -> reported)
            .or(() -> alert(shown).map(AlertOrigin::name))
            .filter(it -> !it.isBlank()),
        alerts);
  }

  private List<OpenFailure.AlertCount> counted(List<Listed> runs) {
    Map<String, List<Listed>> byName = new LinkedHashMap<>();
    for (Listed run : runs) {
      alert(run)
          .ifPresent(it -> byName.computeIfAbsent(it.name(), _ -> new ArrayList<>()).add(run));
    }
    List<OpenFailure.AlertCount> counts = new ArrayList<>();
    byName.forEach((name, same) ->
        counts.add(
            new OpenFailure.AlertCount(
                name,
                (int) same.stream().map(Listed::alert).distinct().count(),
                Collections.max(same, OLDEST_FIRST).summary().id())));
    return counts;
  }

  private Optional<String> result(Listed run) {
    return view(run)
        .filter(it -> it.state().ended())
        .map(it -> ShortText.of(RunCard.of(it, language).result(), 300));
  }

  private Optional<AlertOrigin> alert(Listed run) {
    return view(run).flatMap(it -> it.start().alert());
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
            .filter(fix ->
                fix.state().equals(RunState.HANDED_OVER.word())
                    && fix.started().isAfter(diagnosis.summary().started()))
            .map(RunSummary::runbook)
            .collect(Collectors.toSet());
    List<FixOffer> offers = offers(diagnosis);
    List<String> runbooks = offers.stream().map(FixOffer::runbook).toList();
    // Of several offers of one runbook, the list of runs does not say which was tried.
    return offers.stream()
        .filter(it ->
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
