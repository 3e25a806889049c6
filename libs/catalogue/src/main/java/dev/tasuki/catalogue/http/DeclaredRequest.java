package dev.tasuki.catalogue.http;

import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A request that {@code tasuki.yml} allows runbooks to send to a system.
 *
 * @param query the names that a step may give in the query
 * @param headers the names of the headers that a step may set
 * @param probe where a GET shows whether a lost request happened
 */
public record DeclaredRequest(
    String system,
    String method,
    PathPattern path,
    Risk risk,
    List<String> query,
    List<String> headers,
    Optional<Idempotency> idempotency,
    Optional<PathPattern> probe) {
  public static final List<String> METHODS =
      List.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE");

  public DeclaredRequest {
    query = List.copyOf(query);
    headers = List.copyOf(headers);
  }

  /**
   * How the system recognizes a repeated request.
   *
   * @param header that carries the step's token
   * @param window for which the system surely remembers a token
   */
  public record Idempotency(String header, Duration window) {}

  /** Whether the method always reads. A POST reads only if its {@link #risk} says so. */
  public static boolean reads(String method) {
    return method.equals("GET") || method.equals("HEAD");
  }

  public boolean is(String otherSystem, String otherMethod, String otherPath) {
    return system.equals(otherSystem)
        && method.equals(otherMethod)
        && path.text().equals(otherPath);
  }

  public Repeat repeat() {
    if (idempotency.isPresent()) {
      return Repeat.TOKEN;
    }
    return probe.isPresent() ? Repeat.PROBE : Repeat.ASK;
  }
}
