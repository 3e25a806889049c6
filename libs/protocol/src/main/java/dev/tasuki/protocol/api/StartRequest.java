package dev.tasuki.protocol.api;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * {@code POST /api/v1/runs}.
 *
 * @param target name of a configured cluster, account or ring; may be left out where only one fits
 * @param parameters name → JSON value, or text as a person types it on a command line
 * @param mode {@code dry-run} if left out
 * @param definition digest of the plan that was shown; a runbook that is another by now is refused
 * @param incident that the run belongs to
 * @param drill whether it is practice; left out: no
 */
public record StartRequest(
    String runbook,
    Optional<String> target,
    SortedMap<String, Object> parameters,
    Optional<String> mode,
    Optional<String> reason,
    Optional<String> definition,
    Optional<String> incident,
    Optional<Boolean> drill) {
  /** Of a run that belongs to no incident and is no drill. */
  public StartRequest(
      String runbook,
      Optional<String> target,
      SortedMap<String, Object> parameters,
      Optional<String> mode,
      Optional<String> reason,
      Optional<String> definition) {
    this(runbook, target, parameters, mode, reason, definition, Optional.empty(), Optional.empty());
  }

  public StartRequest {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
  }

  /** The same with another reason. */
  public StartRequest because(String why) {
    return new StartRequest(
        runbook, target, parameters, mode, Optional.of(why), definition, incident, drill);
  }

  /** The same for this target, of this definition. */
  public StartRequest confirmed(Optional<String> where, String shown) {
    return new StartRequest(
        runbook, where, parameters, mode, reason, Optional.of(shown), incident, drill);
  }
}
