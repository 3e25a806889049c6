package dev.tasuki.diagnosis.log;

import dev.tasuki.values.message.ShortText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Counts the answers of an access log by route and status. */
final class RequestCounts {
  private static final int ROUTES = 300;
  private static final int KEPT = 6;
  private static final int BUSIEST = 20;

  /** Failures with a recovery of this length between them are separate outages. */
  private static final Duration APART = Duration.ofMinutes(1);

  /** A route that has succeeded so often is one that users need. */
  private static final int IN_USE = 5;

  /** A proxy's limit on size refuses these, or its client has stopped waiting. */
  private static final Set<Integer> NOT_THE_CLIENTS_FAULT = Set.of(413, 414, 431, 494, 499);

  /** Statuses that one client gets repeatedly because of the input that it sends. */
  private static final Set<Integer> OF_THE_INPUT = Set.of(402, 409, 422);

  private record Outcome(String route, int status) {}

  private static final class Refusals {
    final Occurrences times = new Occurrences();
    final Deque<Instant> latest = new ArrayDeque<>();
    String line = "";

    /** When the latest of several outages began. */
    Optional<Instant> again = Optional.empty();
  }

  private final LimitedRequests limited = new LimitedRequests();
  private final Outages outages = new Outages();
  private final Occurrences allServed = new Occurrences();
  private final RecentlyUsed<String, Occurrences> served = new RecentlyUsed<>(ROUTES);
  private final RecentlyUsed<Outcome, Refusals> refused = new RecentlyUsed<>(ROUTES);

  void add(Instant at, AccessLine request, String line) {
    if (request.probe() || request.status() < 100) {
      return;
    }
    limited.add(at, request, line);
    outages.add(at, request);
    if (request.status() < 400) {
      allServed.add(at);
      served.get(request.route(), Occurrences::new).add(at);
    } else {
      Outcome outcome = new Outcome(request.route(), request.status());
      if (request.status() >= 500 && wasNotFoundSince(outcome, at)) {
        refused.forget(outcome);
      }
      Refusals same = refused.get(outcome, Refusals::new);
      if (request.status() >= 500 && hadRecovered(request, same, at)) {
        same.again = Optional.of(at);
      }
      same.times.add(at);
      Outages.append(same.latest, same.times.last(), Outages.TELLING);
      same.line = ShortText.of(line, LogDigest.LONGEST_PART);
    }
  }

  /**
   * Whether most requests had failed, and the route or those that failed with it then worked for a
   * while.
   */
  private boolean hadRecovered(AccessLine request, Refusals same, Instant at) {
    Instant last = same.times.last();
    if (same.latest.isEmpty() || last.plus(APART).isAfter(at)) {
      return false;
    }
    Occurrences successes = served.find(request.route()).orElseGet(Occurrences::new);
    Instant began = same.again.orElse(same.times.first());
    long after = successes.since(last);
    if (after < Outages.TELLING) {
      return after > 0
          && outages
              .endFor(request.route(), request.status(), last)
              .filter(end -> end.plus(APART).isBefore(at))
              .isPresent();
    }
    return same.times.since(began) >= Outages.TELLING + successes.since(began) - after;
  }

  /** The limited requests, and the busiest routes that are served or not found. */
  Stream<LogEvent> details(Instant watched) {
    Map<String, Occurrences> successes = served.all();
    Stream<LogEvent> unknown =
        refused.all().entrySet().stream()
            .filter(one -> one.getKey().status() == 404 || one.getKey().status() == 405)
            .filter(one -> one.getValue().times.total() >= Outages.TELLING)
            .map(one -> event(one.getKey(), one.getValue(), successes, watched));
    return Stream.of(
            limited.events(),
            busiest(unknown),
            busiest(
                successes.entrySet().stream().map(one -> success(one.getKey(), one.getValue()))))
        .flatMap(some -> some);
  }

  private static Stream<LogEvent> busiest(Stream<LogEvent> routes) {
    return routes
        .sorted(Comparator.comparingLong(LogEvent::count).reversed())
        .limit(BUSIEST)
        .map(event -> event.as(LogEvent.Role.ROUTE));
  }

  private static LogEvent success(String route, Occurrences times) {
    return new LogEvent(
        times.last(),
        "",
        "",
        LogLevel.INFO,
        times.first(),
        times.total(),
        false,
        Optional.of(new LogEvent.Answers(LogDigest.shown(route), 200, 0, 0, 0)));
  }

  /** The most frequent failures, and one event for all that succeeded. */
  List<LogEvent> events(Instant watched) {
    Map<String, Occurrences> successes = served.all();
    List<LogEvent> frequent =
        refused.all().entrySet().stream()
            .map(one -> event(one.getKey(), one.getValue(), successes, watched))
            .filter(event -> isFailure(event.answers().orElseThrow(), event.count()))
            .sorted(Comparator.comparingLong(LogEvent::count).reversed())
            .toList();
    // The many failures of an outage that is over must not push out a route that still fails.
    Stream<LogEvent> failures =
        Stream.concat(
            frequent.stream().filter(event -> !isOver(event)).limit(KEPT),
            frequent.stream().filter(RequestCounts::isOver).limit(KEPT));
    if (allServed.total() == 0) {
      return failures.toList();
    }
    return Stream.concat(failures, Stream.of(success("", allServed))).toList();
  }

  private LogEvent event(
      Outcome outcome, Refusals same, Map<String, Occurrences> byRoute, Instant watched) {
    Occurrences successes = byRoute.getOrDefault(outcome.route(), new Occurrences());
    // After a long pause, one request looks like a surge, which would hide the failures before it.
    boolean unbroken = successes.last().isBefore(same.times.first());
    Optional<Instant> surge =
        same.times
            .surge(watched)
            .filter(from ->
                !unbroken
                    || same.times.since(from) >= Math.min(Outages.TELLING, same.times.total()));
    Optional<Instant> again = same.again.filter(from -> same.times.since(from) >= Outages.TELLING);
    surge = Stream.concat(surge.stream(), again.stream()).max(Comparator.naturalOrder());
    Instant since = surge.orElse(same.times.first());
    long later = successes.since(since);
    long after = successes.since(same.times.last().plusMillis(1));
    LogEvent.Answers answers =
        new LogEvent.Answers(
            LogDigest.shown(outcome.route()),
            outcome.status(),
            successes.total() - later,
            later - after,
            after,
            recovery(outcome, same, successes, later));
    return LogEvent.ofRequests(same.line, same.times, since, surge.isPresent(), answers);
  }

  /** When the outage of these failures ended. One or two failures after that may be chance. */
  private Optional<Instant> recovery(
      Outcome outcome, Refusals same, Occurrences successes, long servedSinceOnset) {
    for (Instant failure : same.latest.reversed()) {
      long after = successes.since(failure.plusMillis(1));
      // A route that fails in waves has to show by its own requests that the last wave is over.
      boolean inWaves = after > 0 && servedSinceOnset > after;
      Optional<Instant> end =
          inWaves ? Optional.empty() : outages.endFor(outcome.route(), outcome.status(), failure);
      if (end.isPresent()) {
        return end;
      }
    }
    return Optional.empty();
  }

  /** A route that does not exist shows the end of an outage by getting its usual 404 again. */
  private boolean wasNotFoundSince(Outcome failure, Instant now) {
    Instant last = refused.find(failure).map(same -> same.times.last()).orElse(now);
    return last.plus(APART).isBefore(now)
        && refused
            .find(new Outcome(failure.route(), 404))
            .filter(usual -> usual.times.since(last) >= Outages.TELLING)
            .isPresent();
  }

  private static boolean isOver(LogEvent event) {
    LogEvent.Answers answers = event.answers().orElseThrow();
    return answers.recovered().filter(event.at()::isBefore).isPresent()
        || answers.succeedAgain(event.count());
  }

  /** A 4xx is the client's own problem, unless a route has stopped answering with anything else. */
  private static boolean isFailure(LogEvent.Answers answers, long count) {
    if (answers.status() >= 500) {
      return true;
    }
    if (answers.servedMeanwhile() + answers.servedAfter() > 0
        || OF_THE_INPUT.contains(answers.status())) {
      return false;
    }
    return NOT_THE_CLIENTS_FAULT.contains(answers.status())
        || (answers.servedBefore() >= IN_USE && count >= IN_USE);
  }
}
