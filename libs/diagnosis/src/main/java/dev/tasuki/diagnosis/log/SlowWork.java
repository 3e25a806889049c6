package dev.tasuki.diagnosis.log;

import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;

/** Finds the routes and operations of a log that take long. */
final class SlowWork {
  private static final int WATCHED = 300;
  private static final int KEPT = 5;

  private final RecentlyUsed<String, DurationHistory> routes = new RecentlyUsed<>(WATCHED);
  private final RecentlyUsed<String, DurationHistory> operations = new RecentlyUsed<>(WATCHED);

  /**
   * Failed requests are counted elsewhere, and an upgraded connection lasts as long as its client
   * stays.
   */
  void add(Instant at, ParsedLine line) {
    if (line.seconds().isEmpty()) {
      return;
    }
    double seconds = line.seconds().getAsDouble();
    if (line.access().isPresent()) {
      AccessLine request = line.access().get();
      if (!request.probe() && request.status() >= 200 && request.status() < 400) {
        routes.get(request.route(), DurationHistory::new).add(at, seconds, request.route());
      }
    } else if (line.level() != LogLevel.ERROR && !LogEntry.continuesAStatement(line.message())) {
      operations
          .get(LogTemplate.of(line.message()), DurationHistory::new)
          .add(at, seconds, line.message());
    }
  }

  Stream<LogEvent> events() {
    return Stream.concat(slowest(routes, true), slowest(operations, false));
  }

  private static Stream<LogEvent> slowest(
      RecentlyUsed<String, DurationHistory> all, boolean ofRoute) {
    return all.all().values().stream()
        .flatMap(one -> one.event(ofRoute).stream())
        .sorted(
            Comparator.comparing(LogEvent::surged).thenComparingLong(LogEvent::count).reversed())
        .limit(KEPT);
  }
}
