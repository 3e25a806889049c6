package dev.tasuki.workflows.incident;

import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.workflows.incident.state.IncidentMemory;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.UpdateValidatorMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/** One incident, from its opening until 400 days after closing. The register starts it. */
@WorkflowInterface
public interface IncidentWorkflow {
  String TYPE = "tasuki-incident";
  String ORDER = "order";
  String RUN = "run";
  String VIEW = "view";

  /** Key in the memo of incidents and runs: the only group that may know of them. */
  String RESTRICTED = "restrictedTo";

  static Map<String, Object> memoOf(Optional<String> restrictedTo) {
    return restrictedTo
        .filter(only -> !only.isEmpty())
        .map(only -> Collections.<String, Object>singletonMap(RESTRICTED, only))
        .orElse(Collections.emptyMap());
  }

  static String idOf(String incident) {
    return TYPE + ":" + incident;
  }

  /**
   * What an execution begins with.
   *
   * @param carried absent in the first one
   */
  record Input(String id, IncidentOrigin origin, Optional<IncidentMemory> carried) {}

  @WorkflowMethod(name = TYPE)
  void lead(Input input);

  /** A command: signed for a person, unsigned for a run. */
  @UpdateMethod(
      name = ORDER,
      description = "A command. Sent by the starter for a person, or by a worker for a run.")
  Answer order(Signed<IncidentRecord> order);

  @UpdateValidatorMethod(updateName = ORDER)
  void checkOrder(Signed<IncidentRecord> order);

  @SignalMethod(name = RUN, description = "How a run of the incident stands. Sent by the run.")
  void heard(IncidentRun run);

  @QueryMethod(name = VIEW, description = "The incident, with its log.")
  IncidentView view();
}
