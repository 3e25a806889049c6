package dev.tasuki.runs.breaker;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * An alert that would start a run.
 *
 * @param run the id that the run would have
 * @param alert name, such as {@code KubeNodeNotReady}
 * @param changing whether the run may change anything
 * @param causes ids of runs on the same target that may have made the alert: each had changed
 *     something before the alert began, and had not settled
 * @param command by which a person starts it
 * @param things by which it is known that the same thing is unhealthy again: the alert's
 *     fingerprint, and what the run is about, such as a node. Empty from a starter of the first
 *     release: then it is known by the name of the alert
 * @param reserve runs an hour that it may start beyond the limit, since it is critical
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

  /** Where the same alert is the same thing. */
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

  /** What a chain of runs counts it by. */
  List<String> links() {
    return (things.isEmpty() ? List.of(alert) : things)
        .stream().map(thing -> AdmittedStart.link(runbook, thing)).distinct().toList();
  }
}
