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
 * @param basis why that cause is believed
 * @param fixes what can be started next, each with its title; empty while a fix is under way
 * @param fixRun the latest run that was started to fix it
 * @param headline the failure: its named cause, or else what its alert says
 * @param alertCounts how many alerts of each name it stands for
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
    Optional<String> basis,
    List<FixOffer> fixes,
    Optional<RunSummary> fixRun,
    Optional<String> headline,
    List<AlertCount> alertCounts) {
  /**
   * The alerts of one name, such as one for each replica.
   *
   * @param run the id of the latest run that they have started
   */
  public record AlertCount(String name, int count, String run) {}

  public OpenFailure {
    alertCounts = List.copyOf(alertCounts);
    alerts = List.copyOf(alerts);
    fixes = List.copyOf(fixes);
  }
}
