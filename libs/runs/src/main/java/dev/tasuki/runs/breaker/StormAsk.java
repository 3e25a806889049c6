package dev.tasuki.runs.breaker;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A request to let an alert start a run.
 *
 * @param run the id that the run would have
 * @param alert the alert's name, such as {@code KubeNodeNotReady}
 * @param changing whether the run may change anything
 * @param causes ids of runs on the same target that may have caused the alert: each made a change
 *     before the alert began, and had not settled
 * @param command the command that starts the run manually
 * @param things the keys that identify a recurrence: the alert's fingerprint and the run's subject,
 *     such as a node. A starter of the first release sends none; the alert's name is used then
 * @param reserve the extra runs per hour that a critical alert may start
 */
public record StormAsk(
    String runbook,
    String run,
    String alert,
    boolean changing,
    List<String> causes,
    String command,
    StormLimits limits,
    List<String> things,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) int reserve) {
  public StormAsk {
    causes = List.copyOf(causes);
    things = List.copyOf(things);
  }

  /** Identifies recurrences by the alert's name alone, and has no reserve. */
  public StormAsk(
      String runbook,
      String run,
      String alert,
      boolean changing,
      List<String> causes,
      String command,
      StormLimits limits) {
    this(runbook, run, alert, changing, causes, command, limits, List.of(), 0);
  }

  /** The keys under which loop detection counts this alert. */
  List<String> links() {
    return (things.isEmpty() ? List.of(alert) : things)
        .stream().map(thing -> AdmittedStart.link(runbook, thing)).distinct().toList();
  }
}
