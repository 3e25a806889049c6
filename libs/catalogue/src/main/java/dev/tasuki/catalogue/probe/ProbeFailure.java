package dev.tasuki.catalogue.probe;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The reads of this package return a failure as a result, so that a runbook can wait for health.
 * Such a result says nothing about whether a change has happened.
 */
public final class ProbeFailure {
  private ProbeFailure() {}

  /** Why the read got no real answer; empty if it did, or if it is another action. */
  public static Optional<String> of(String action, Map<String, Object> result) {
    String error = result.getOrDefault("error", "").toString();
    String status = result.getOrDefault("status", "").toString();
    boolean failed =
        switch (action) {
          case "http.probe" -> !status.matches("2..|404|410");
          case "tcp.probe", "sql.probe" -> !error.isEmpty();
          case "dns.lookup" -> !List.of("", "NXDOMAIN", "NODATA").contains(error);
          case "tls.inspect" ->
              result.get("reasons") instanceof List<?> why && why.contains("no-handshake");
          default -> false;
        };
    return failed ? Optional.of(error.isEmpty() ? "HTTP " + status : error) : Optional.empty();
  }
}
