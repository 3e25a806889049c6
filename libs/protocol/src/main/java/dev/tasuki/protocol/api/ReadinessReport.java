package dev.tasuki.protocol.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * {@code GET /api/v1/readiness}: the result of a nightly check. The numbers count pairs of runbook
 * and target.
 *
 * @param checked how many of {@code planned} were checked
 * @param tried how many of {@code checked} were run; the others lack sample parameters
 * @param failing how many of {@code checked} have a finding
 * @param findings the first {@value #MOST_FINDINGS}
 */
public record ReadinessReport(
    Instant night, int planned, int checked, int tried, int failing, List<Obstacle> findings) {
  public static final int MOST_FINDINGS = 200;

  public ReadinessReport {
    findings = List.copyOf(findings);
  }

  /**
   * Why a runbook would not work on a target.
   *
   * @param run that showed it
   */
  public record Obstacle(String runbook, String target, String why, Optional<String> run) {}

  /** With one more pair checked. */
  public ReadinessReport plus(boolean wasRun, List<Obstacle> found) {
    return new ReadinessReport(
        night,
        planned,
        checked + 1,
        tried + (wasRun ? 1 : 0),
        failing + (found.isEmpty() ? 0 : 1),
        Stream.concat(findings.stream(), found.stream()).limit(MOST_FINDINGS).toList());
  }

  public ReadinessReport only(Predicate<Obstacle> shown) {
    return new ReadinessReport(
        night, planned, checked, tried, failing, findings.stream().filter(shown).toList());
  }
}
