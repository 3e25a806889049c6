package dev.tasuki.diagnosis.rule.traffic;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.errors.ErrorTable;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.log.LogTemplate;
import dev.tasuki.diagnosis.log.Slowness;
import dev.tasuki.diagnosis.rule.Onset;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.RecentChange;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Requests succeed but take long, by an access log or by the durations in a program's own lines.
 */
final class SlowRequests {
  private static final int FEWEST = 5;
  private static final int MANY = 50;
  private static final Duration LASTING = Duration.ofSeconds(30);
  private static final Duration ALWAYS = Duration.ofMinutes(30);

  /** So many seconds are slow even if the log does not show a faster time. */
  private static final double VERY_SLOW = 3;

  private static final Pattern OF_A_REQUEST =
      Pattern.compile(
          "(?i)\\b(?:request|response|page|served|completed 2[0-9]{2})\\b|\\(/|リクエスト|応答");
  private static final Pattern HELD_OPEN =
      Pattern.compile(
          "(?i)poll|watch|(?<!up|down)stream|socket|subscribe|/(?:events|ws|sse|sync)\\b");
  private static final Pattern LONG_BY_NATURE =
      Pattern.compile(
          "(?i)export|import|report|download|upload|backup|batch|checkpoint|completion|generate");

  private SlowRequests() {}

  static Optional<LoggedHarm> check(WorkloadLogs logs) {
    List<LogEvent> slow = slow(logs).filter(one -> hasBecomeSlow(one) || isVerySlow(one)).toList();
    Optional<LogEvent> harmful =
        slow.stream()
            .filter(one -> isOfRequests(one) && (hasBecomeSlow(one) || areMostSlow(logs)))
            .findFirst();
    if (harmful.isPresent()) {
      return Optional.of(new LoggedHarm(told(logs, harmful.get()), source(logs, harmful.get())));
    }
    return slow.stream()
        .filter(_ -> logs.situation().asksAbout(logs.workload()))
        .filter(one -> one.count() >= FEWEST && (isOfRequests(one) || hasBecomeSlow(one)))
        .findFirst()
        .map(one -> new LoggedHarm(Text.EMPTY, source(logs, one).reason(LoggedHarm.ISOLATED)));
  }

  /** Routes come first, and among them the most frequent. */
  private static Stream<LogEvent> slow(WorkloadLogs logs) {
    ErrorTable table = logs.situation().table(logs.workload());
    return logs.events(LogEvent.Role.SLOW)
        .filter(one -> (logs.goesOn(one) && !of(one).over()) || logs.isUnresolved(one))
        .filter(one -> !HELD_OPEN.matcher(one.text()).find())
        .filter(one -> table.find(one.text()).filter(KnownError::isEveryday).isEmpty())
        .sorted(
            Comparator.comparing((LogEvent one) -> of(one).ofRoute())
                .thenComparingLong(LogEvent::count)
                .reversed());
  }

  private static boolean hasBecomeSlow(LogEvent event) {
    if (!event.surged()) {
      return false;
    }
    return event.count() >= MANY
        ? 10 * event.count() >= of(event).outOf()
        : event.count() >= FEWEST
            && isNearlyAlways(event)
            && event.since().plus(LASTING).isBefore(event.at());
  }

  private static boolean isVerySlow(LogEvent event) {
    return !event.surged()
        && of(event).seconds() >= VERY_SLOW
        && isNearlyAlways(event)
        && event.since().plus(ALWAYS).isAfter(event.at())
        && !LONG_BY_NATURE.matcher(event.text()).find();
  }

  private static boolean isNearlyAlways(LogEvent event) {
    return 5 * event.count() >= 4 * of(event).outOf();
  }

  private static boolean areMostSlow(WorkloadLogs logs) {
    long served = WorkloadLogs.count(logs.successes().toList());
    return served > 0
        && 2 * WorkloadLogs.count(slow(logs).filter(SlowRequests::isOfRequests).toList()) > served;
  }

  private static boolean isOfRequests(LogEvent event) {
    return of(event).ofRoute() || OF_A_REQUEST.matcher(event.text()).find();
  }

  /** Follows the calls for as long as a log accounts for the time. */
  private static Suspect source(WorkloadLogs front, LogEvent request) {
    List<WorkloadLogs> way = new ArrayList<>();
    Optional<WorkloadLogs> next = Optional.of(front);
    while (next.isPresent()) {
      way.add(next.get());
      next =
          way.getLast().callees().stream()
              .filter(one -> !way.contains(one) && parts(one, request).findAny().isPresent())
              .findFirst();
    }
    WorkloadLogs source = way.getLast();
    Optional<LogEvent> inner =
        parts(source, request)
            .filter(one -> !of(one).ofRoute() && !one.text().equals(request.text()))
            .min(Comparator.comparing(SlowRequests::isOfRequests));
    Text summary =
        inner
            .map(one ->
                Text.of("diagnosis.slow-operation", source.workload(), Phrases.quoted(one.text())))
            .orElseGet(() -> Text.of("diagnosis.slow-log", source.workload()));
    Suspect suspect =
        source.suspect(CauseKind.SLOW, "", summary).advise(Text.of("diagnosis.slow-log-advice"));
    Stream.concat(inner.stream(), parts(source, request).limit(1))
        .map(one -> told(source, one))
        .distinct()
        .forEach(suspect::because);
    Optional<RecentChange> change = source.changeBefore(request.since());
    List<RecentChange> behind =
        source.callees().stream()
            .flatMap(one -> one.changeBefore(request.since()).stream())
            .toList();
    if (request.surged()
        && change.orElse(null) instanceof RecentChange.Released own
        && behind.isEmpty()
        && parts(source, request).noneMatch(LogEvent::surged)) {
      return suspect.blame(own.situation(), own.workload(), own.release(), own.fields());
    }
    Onset onset =
        new Onset(front.situation(), front.workload(), request.since(), true, told(front, request));
    Optional<Suspect> changed = onset.blameAmong(onset.way()).filter(_ -> request.surged());
    if (changed.isPresent()) {
      return changed.get().because(inner.isPresent() ? summary : Text.EMPTY);
    }
    change.map(RecentChange::text).ifPresent(suspect::because);
    suspect.because(inner.isEmpty() ? callees(source) : Text.EMPTY);
    behind.forEach(one -> suspect.because(one.text()));
    return suspect.because(source.silence());
  }

  /** What became slow with the request, and takes about as long. */
  private static Stream<LogEvent> parts(WorkloadLogs logs, LogEvent request) {
    double whole = of(request).seconds();
    Instant earliest = request.since().minus(LASTING.multipliedBy(4));
    return slow(logs)
        .filter(one -> of(one).seconds() >= whole / 2 && of(one).seconds() <= 2 * whole)
        .filter(one -> 4 * one.count() >= request.count())
        .filter(one -> !request.surged() || one.since().isAfter(earliest));
  }

  /** Says where else the time may be spent; empty if it calls nothing. */
  static Text callees(WorkloadLogs logs) {
    List<Workload> callees = logs.callees().stream().map(WorkloadLogs::workload).toList();
    return callees.isEmpty()
        ? Text.EMPTY
        : Text.of("diagnosis.slow-log-callees", Phrases.some(callees));
  }

  /** One sentence for all replicas. */
  private static Text told(WorkloadLogs logs, LogEvent event) {
    List<LogEvent> same =
        slow(logs)
            .filter(one ->
                of(event).ofRoute()
                    ? one.text().equals(event.text())
                    : LogTemplate.of(one.text()).equals(LogTemplate.of(event.text())))
            .toList();
    long count = WorkloadLogs.count(same);
    String seconds =
        WorkloadLogs.rounded(
            same.stream().mapToDouble(one -> of(one).seconds() * one.count()).sum() / count);
    long outOf = same.stream().mapToLong(one -> of(one).outOf()).sum();
    Instant since = WorkloadLogs.since(same);
    Workload workload = logs.workload();
    Text quoted = Phrases.quoted(event.text());
    Text took =
        of(event).ofRoute()
            ? Text.of("diagnosis.route-takes", workload, event.text(), seconds, since, count, outOf)
            : Text.of("diagnosis.operation-takes", workload, quoted, seconds, since, count, outOf);
    return Phrases.sentences(
        took,
        of(event)
            .usual()
            .map(usual -> Text.of("diagnosis.took-before", WorkloadLogs.rounded(usual)))
            .orElse(Text.EMPTY));
  }

  private static Slowness of(LogEvent event) {
    return event.slowness().orElseThrow();
  }
}
