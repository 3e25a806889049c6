package dev.tasuki.protocol.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Asks for a standing approval. A bound is written as {@code a,b}, {@code 1..5} or {@code *}.
 *
 * @param from a runbook, a run that has succeeded, or an earlier standing approval, whose values
 *     are the defaults
 * @param integration whose alerts start the runs; without it, that of the run, or the runbook's
 *     schedule
 * @param alerts the bound for the names of those alerts
 * @param parameters bounds by parameter; the others are fixed at their defaults
 * @param inputs bounds for the inputs of the changes, by name
 * @param losses the kinds of loss that are accepted
 * @param until by default as late as the policy allows
 */
public record StandingRequest(
    String from,
    Optional<String> target,
    Optional<String> integration,
    Optional<String> alerts,
    SortedMap<String, String> parameters,
    SortedMap<String, String> inputs,
    List<String> losses,
    Optional<Integer> mostObjects,
    Optional<Integer> usesPerDay,
    Optional<Instant> until,
    String reason,
    String clickId) {
  /** Accepts no loss, even if the earlier standing approval did. */
  public static final List<String> NO_LOSS = List.of("none");

  /** One that keeps all the defaults, and has no reason yet. */
  public static StandingRequest unchanged(String from, Optional<String> target) {
    return new StandingRequest(
        from,
        target,
        Optional.empty(),
        Optional.empty(),
        new TreeMap<>(),
        new TreeMap<>(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        "",
        "");
  }
}
