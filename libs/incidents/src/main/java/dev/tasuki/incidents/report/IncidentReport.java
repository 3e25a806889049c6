package dev.tasuki.incidents.report;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentView.NotificationClock;
import dev.tasuki.incidents.model.IncidentView.Obstacle;
import dev.tasuki.incidents.model.IncidentView.Prevention;
import dev.tasuki.incidents.model.IncidentView.Signature;
import dev.tasuki.incidents.rule.IncidentSeverity;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The report of an incident: what it is about, then the ten fields from {@code occurred} to {@code
 * reports}. Responders give the occurrence, the cause and the scope; all else comes from the
 * record.
 *
 * @param severity the worst that it had
 * @param revision the last entry of the log that is in it
 * @param signature absent in a draft
 * @param missing the fields that responders have yet to fill in
 * @param left what keeps the incident from being closed
 * @param cause empty until somebody has said it
 * @param review {@code went-well}, {@code went-badly} and {@code luck}, as far as responders said
 *     them
 * @param changes of systems, each with what has become of it
 * @param overview three lines for users; empty until {@link ReportText#withOverview} words them
 */
public record IncidentReport(
    String id,
    String title,
    IncidentSeverity severity,
    IncidentPhase phase,
    boolean drill,
    String restrictedTo,
    int revision,
    Optional<Signature> signature,
    List<String> missing,
    List<Obstacle> left,
    List<Command> commanders,
    SortedMap<String, String> links,
    Optional<Instant> occurred,
    Instant detected,
    String cause,
    Scope scope,
    List<IncidentEntry> course,
    ResponseTimes timeTaken,
    List<IncidentRun> recovery,
    List<Prevention> prevention,
    List<Evidence> evidence,
    Reports reports,
    SortedMap<String, String> review,
    List<ReportedChange> changes,
    List<String> overview) {
  static final List<String> REVIEW = List.of("went-well", "went-badly", "luck");

  /** One person's time in command; without an end while it lasts. */
  public record Command(String person, Instant from, Optional<Instant> until) {}

  /** Who and what was hit; a text is empty until somebody has said it. */
  public record Scope(String text, String symptom, String service, List<String> targets) {}

  /**
   * Something that was kept as proof.
   *
   * @param reference a digest, or an address
   * @param by the run that stored it, or who attached it
   */
  public record Evidence(String title, String reference, String by) {}

  /** Who was told: by regulatory notification, and in customer updates and status updates. */
  public record Reports(
      List<NotificationClock> duties, List<IncidentEntry> outside, List<IncidentEntry> inside) {}

  /** Once the report is signed, it has nothing of what happened afterwards. */
  public static IncidentReport of(IncidentView incident) {
    IncidentView view = incident.asSigned();
    IncidentOpening opening = view.opening();
    SortedMap<String, String> review = new TreeMap<>(view.fields());
    review.keySet().retainAll(REVIEW);
    return new IncidentReport(
        view.id(),
        opening.title(),
        worst(view),
        view.phase(),
        opening.drill(),
        opening.restrictedTo(),
        view.revision(),
        view.signature(),
        view.missingFields(),
        view.obstacles(),
        commanders(view),
        view.links(),
        ResponseTimes.occurred(view),
        view.detected(),
        view.fields().getOrDefault("cause", ""),
        new Scope(
            view.fields().getOrDefault("scope", ""),
            view.fields().getOrDefault("symptom", ""),
            opening.service(),
            opening.targets()),
        view.log(),
        ResponseTimes.of(view),
        view.runs(),
        view.prevention(),
        evidence(view),
        new Reports(
            view.duties(),
            entries(view, Kind.OUTSIDE_NEWS).toList(),
            entries(view, Kind.NEWS).toList()),
        review,
        ReportedChange.of(view),
        List.of());
  }

  /** How many things keep it from being closed or signed, and how many action items are open. */
  long openItems() {
    return left.size()
        + missing.size()
        + prevention.stream().filter(it -> it.done().isEmpty()).count();
  }

  /** Whether it was signed before reports had notes on their first page. */
  boolean hasFirstLayout() {
    return signature.filter(it -> it.layout() == 0).isPresent();
  }

  IncidentReport with(List<String> lines) {
    return new IncidentReport(
        id,
        title,
        severity,
        phase,
        drill,
        restrictedTo,
        revision,
        signature,
        missing,
        left,
        commanders,
        links,
        occurred,
        detected,
        cause,
        scope,
        course,
        timeTaken,
        recovery,
        prevention,
        evidence,
        reports,
        review,
        changes,
        lines);
  }

  static IncidentSeverity worst(IncidentView view) {
    return Stream.concat(
            Stream.of(view.severity(), view.opening().severity()),
            entries(view, Kind.SEVERITY, Kind.RAISED_BY_TIME)
                .flatMap(it -> IncidentSeverity.of(it.subject()).stream()))
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  static List<Command> commanders(IncidentView view) {
    List<IncidentEntry> taken = entries(view, Kind.COMMAND_TAKEN).toList();
    return IntStream.range(0, taken.size())
        .mapToObj(i ->
            new Command(
                taken.get(i).by(),
                taken.get(i).at(),
                i + 1 < taken.size()
                    ? Optional.of(taken.get(i + 1).at())
                    : view.closed().map(IncidentView.Said::at)))
        .toList();
  }

  private static List<Evidence> evidence(IncidentView view) {
    return Stream.concat(
            view.runs().stream()
                .flatMap(run ->
                    run.evidence().stream()
                        .map(it ->
                            new Evidence(
                                it.title().isEmpty() ? it.path() : it.title(),
                                it.digest(),
                                run.id()))),
            entries(view, Kind.ATTACHED).map(it -> new Evidence(it.text(), it.subject(), it.by())))
        .toList();
  }

  static Stream<IncidentEntry> entries(IncidentView view, Kind... kinds) {
    List<Kind> wanted = List.of(kinds);
    return view.log().stream().filter(entry -> wanted.contains(entry.kind()));
  }
}
