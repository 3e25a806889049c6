package dev.tasuki.workflows.failover;

import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.time.Instant;
import java.util.List;

/** Keeps the active side's last heartbeat in its memo, which a standby reads without a worker. */
@WorkflowInterface
public interface HeartbeatWorkflow {
  /** Also the workflow's id. */
  String TYPE = "tasuki-heartbeat";

  String BEAT = "beat";

  /**
   * One heartbeat.
   *
   * @param processes the fingerprints of the keys and rules that the active processes use
   */
  record Beat(Instant at, List<String> processes) {
    public Beat {
      processes = List.copyOf(processes);
    }
  }

  @WorkflowMethod(name = TYPE)
  void run();

  @SignalMethod(name = BEAT, description = "The active side is working. Sent by a worker.")
  void beat(Beat beat);
}
