package dev.tasuki.starter.run;

import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.workflows.run.RunOperations;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Tells the runs of an alert that it is over. All methods throw {@code TEMPORAL_UNREACHABLE}. */
public record ResolvedAlerts(TemporalRuns temporal, Clock clock) {
  private static final int SEARCHED = 5_000;

  /**
   * The open runs of an alert, among those of some runbooks and targets.
   *
   * @param ended an episode that began later is not meant
   * @param requester if only the runs of this integration are meant
   */
  public List<String> open(
      List<String> runbooks,
      List<String> targets,
      String identity,
      Instant ended,
      Optional<String> requester) {
    if (runbooks.isEmpty()) {
      return List.of();
    }
    return temporal
        .visibility()
        .list(
            "ExecutionStatus = 'Running' AND WorkflowType IN ('"
                + String.join("','", runbooks)
                + "')",
            SEARCHED,
            run ->
                (targets.contains(run.target()) || run.target().equals(Target.none().name()))
                    && requester.stream().allMatch(run.requester()::equals)
                    && run.answers(identity, ended),
            SEARCHED)
        .stream()
        .map(ListedRun::id)
        .toList();
  }

  /** A run that is over, or never was, is passed by. */
  public void tell(String run) {
    try {
      temporal.signal(
          run, RunOperations.ALERT_RESOLVED, clock.instant().truncatedTo(ChronoUnit.MILLIS));

    } catch (RunbookException e) {
      if (e.error() != RunbookError.RUN_UNKNOWN) {
        throw e;
      }
    }
  }
}
