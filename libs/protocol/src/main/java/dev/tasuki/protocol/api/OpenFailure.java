package dev.tasuki.protocol.api;

import dev.tasuki.runs.view.FixOffer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One line of {@code GET /api/v1/failures}: something that is broken now. Alerts with one cause are
 * one line. What is not known is empty.
 *
 * @param run the latest run that has looked at it
 * @param title of that run's runbook
 * @param since when its first alert began
 * @param object at fault, with its namespace; without a named cause, what the run is about
 * @param cause in one line; empty while the run is still looking
 * @param fixes what can be started next, each with its title; empty while a fix is under way
 * @param fixRun the latest run that was started to fix it
 */
public record OpenFailure(
    RunSummary run,
    String title,
    String environment,
    Instant since,
    List<String> alerts,
    String object,
    String harm,
    String cause,
    List<FixOffer> fixes,
    Optional<RunSummary> fixRun) {
  public OpenFailure {
    alerts = List.copyOf(alerts);
    fixes = List.copyOf(fixes);
  }
}
