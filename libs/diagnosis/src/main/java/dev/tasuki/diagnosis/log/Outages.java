package dev.tasuki.diagnosis.log;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the outages of an access log that have ended. A route that is seldom requested cannot show
 * its own recovery, so the routes that failed with it and succeed again show it instead. A route
 * that never failed shows nothing, since it may have another backend.
 */
final class Outages {
  private static final int ROUTES = 300;
  private static final int BURSTS = 500;
  private static final int LAST_FAILURES = 20;

  /** Fewer failures or successes may be chance. */
  static final int TELLING = 3;

  /** After so many successes in a row, a failure begins a new burst. */
  private static final int CALM = 10;

  /** A proxy logs any of these while one backend is unreachable. */
  private static final Set<Integer> UNREACHABLE = Set.of(499, 502, 503, 504);

  /** The failures of one kind on one route, from the success before them to the one after. */
  private static final class Burst {
    final Instant from;
    final Instant first;
    Instant last;
    Instant until = Instant.MAX;
    long failed;
    long servedMeanwhile;
    long servedAfter;

    Burst(Instant from, Instant first) {
      this.from = from;
      this.first = first;
      this.last = first;
    }

    void fail(Instant at) {
      failed++;
      last = at;
      servedMeanwhile += servedAfter;
      servedAfter = 0;
    }

    void serve(Instant at) {
      if (servedAfter++ == 0) {
        until = at;
      }
    }

    boolean hasEnded() {
      return servedAfter >= (servedMeanwhile == 0 ? 1 : CALM);
    }
  }

  private static final class Route {
    final Map<Integer, Burst> bursts = new HashMap<>();

    /** The times of the latest unbroken run of failures, for each kind. */
    final Map<Integer, Deque<Instant>> runs = new HashMap<>();

    Optional<Instant> served = Optional.empty();
    int lastKind;
  }

  private record Ended(Instant from, Instant until, long failed, long servedAfter) {}

  private final RecentlyUsed<String, Route> routes = new RecentlyUsed<>(ROUTES);

  /** For each kind, the latest bursts that a success has followed. */
  private final Map<Integer, Deque<Burst>> bursts = new HashMap<>();

  private Instant lastServed = Instant.EPOCH;

  void add(Instant at, AccessLine request) {
    Route route = routes.get(request.route(), Route::new);
    int kind = kindOf(request.status());
    if (request.status() < 400) {
      serve(route, at);
    } else {
      fail(route, kind, at);
    }
    route.lastKind = kind;
  }

  private void serve(Route route, Instant at) {
    route.bursts.forEach((kind, burst) -> {
      if (burst.servedMeanwhile + burst.servedAfter == 0) {
        append(bursts.computeIfAbsent(kind, _ -> new ArrayDeque<>()), burst, BURSTS);
      }
      burst.serve(at);
    });
    route.bursts.values().removeIf(burst -> burst.servedAfter >= CALM);
    route.served = Optional.of(at);
    lastServed = at;
  }

  private void fail(Route route, int kind, Instant at) {
    route
        .bursts
        .computeIfAbsent(kind, _ -> new Burst(route.served.orElse(lastServed), at))
        .fail(at);
    Deque<Instant> run = route.runs.computeIfAbsent(kind, _ -> new ArrayDeque<>());
    if (route.lastKind != kind && route.lastKind < 500) {
      run.clear();
    }
    append(run, at, LAST_FAILURES);
  }

  /**
   * When the outage ended in which a route last failed with this status. Absent if it failed
   * afterwards, or had kept failing before.
   */
  Optional<Instant> endFor(String route, int status, Instant lastFailure) {
    List<Ended> ended = ended(kindOf(status));
    Optional<Instant> end = endAround(lastFailure, ended);
    Route known = routes.all().get(route);
    if (end.isEmpty() || known == null) {
      return end;
    }
    long alone =
        known.runs.getOrDefault(kindOf(status), new ArrayDeque<>()).stream()
            .filter(at -> endAround(at, ended).isEmpty())
            .count();
    return alone < TELLING ? end : Optional.empty();
  }

  /** The busiest routes tell best when an outage began and ended, so they bound the others. */
  private List<Ended> ended(int kind) {
    List<Burst> over =
        bursts.getOrDefault(kind, new ArrayDeque<>()).stream().filter(Burst::hasEnded).toList();
    NavigableSet<Instant> starts = new TreeSet<>(over.stream().map(one -> one.from).toList());
    NavigableSet<Instant> ends = new TreeSet<>(over.stream().map(one -> one.until).toList());
    return over.stream()
        .map(one ->
            new Ended(
                Objects.requireNonNullElse(starts.floor(one.first), one.from),
                Objects.requireNonNullElse(ends.ceiling(one.last), one.until),
                one.failed,
                one.servedAfter))
        .toList();
  }

  private static Optional<Instant> endAround(Instant at, List<Ended> ended) {
    List<Ended> around =
        ended.stream().filter(one -> !at.isBefore(one.from()) && at.isBefore(one.until())).toList();
    if (around.stream().mapToLong(Ended::failed).sum() < TELLING
        || around.stream().mapToLong(Ended::servedAfter).sum() < TELLING) {
      return Optional.empty();
    }
    return around.stream().map(Ended::until).max(Comparator.naturalOrder());
  }

  private static int kindOf(int status) {
    return UNREACHABLE.contains(status) ? 502 : status;
  }

  static <T> void append(Deque<T> latest, T one, int most) {
    latest.add(one);
    if (latest.size() > most) {
      latest.removeFirst();
    }
  }
}
