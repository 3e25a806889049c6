package dev.tasuki.sandbox.systems;

import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How many requests the simulated systems take in a minute, and how each says that it is enough.
 */
final class RateLimits {
  private static final Duration WINDOW = Duration.ofMinutes(1);
  private static final String RETRY_AFTER = "Retry-After";
  private static final String JIRA_WRITES = "(POST|PUT) /rest/api/\\d/issue.*";

  /**
   * The limit of some requests to one system.
   *
   * @param header that has the seconds to wait
   */
  private record Limit(String system, String requests, int most, int status, String header) {}

  private static final List<Limit> ALL =
      List.of(
          new Limit("pager", "POST /v2/enqueue", 120, 429, RETRY_AFTER),
          new Limit("jira", JIRA_WRITES, 200, 429, RETRY_AFTER),
          new Limit("jira-dc", JIRA_WRITES, 200, 429, RETRY_AFTER),
          new Limit("github", "(POST|PATCH) .*", 80, 403, RETRY_AFTER),
          new Limit("gitlab", "POST .*/pipeline", 25, 429, RETRY_AFTER),
          new Limit("datadog", "GET .*", 100, 429, "X-RateLimit-Reset"));

  private final InstantSource clock;
  private final Map<Limit, Deque<Instant>> taken = new HashMap<>();

  RateLimits(InstantSource clock) {
    this.clock = clock;
  }

  /** Counts the request; the refusal if it is one too many. */
  Optional<Response> refusal(ReceivedRequest request) {
    return ALL.stream()
        .filter(limit -> limit.system().equals(request.system()) && request.is(limit.requests()))
        .findFirst()
        .flatMap(this::count);
  }

  private Optional<Response> count(Limit limit) {
    Instant now = clock.instant();
    Deque<Instant> times = taken.computeIfAbsent(limit, _ -> new ArrayDeque<>());
    times.removeIf(at -> !at.plus(WINDOW).isAfter(now));
    if (times.size() < limit.most()) {
      times.add(now);
      return Optional.empty();
    }
    long seconds = Math.ceilDiv(now.until(times.getFirst().plus(WINDOW)).toMillis(), 1_000);
    return Optional.of(
        new Response(
            limit.status(),
            "text/plain",
            Content.of("too many requests"),
            new TreeMap<>(
                Map.of(limit.header(), Long.toString(seconds), "X-RateLimit-Remaining", "0"))));
  }
}
