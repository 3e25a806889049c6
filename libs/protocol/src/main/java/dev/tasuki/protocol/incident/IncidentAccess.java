package dev.tasuki.protocol.incident;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.error.RunbookException;
import java.util.List;
import java.util.Optional;

/**
 * How a handler reaches incidents, in the name of its run. A restricted incident is unknown to a
 * run that does not belong to it. All methods may be repeated, and throw {@link RunbookException}
 * with the incident's refusal, or with {@code TARGET_TRANSIENT} where Temporal does not answer.
 */
public interface IncidentAccess {
  /** Opens an incident, which the run joins, and gives its id. The same key opens one. */
  String open(RunReference run, IncidentOpening opening, String key);

  /** The same key counts once. */
  Answer order(RunReference run, String incident, IncidentCommand command, String key);

  /**
   * Leaves a {@link dev.tasuki.incidents.model.WantedDiagnoses} for a starter, once for the same
   * key.
   */
  void diagnose(
      RunReference run, String incident, List<String> candidates, List<String> known, String key);

  IncidentView view(RunReference run, String incident);

  /**
   * The newest unresolved incident of a target and service that is neither restricted nor a drill.
   */
  Optional<String> openFor(RunReference run, String target, String service);

  /** The id of its channel in Slack; empty while it has none. */
  String channel(String incident);
}
