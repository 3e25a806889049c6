package dev.tasuki.workflows.failover;

import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.Map;

/** Ends after an hour, and the next heartbeat starts it again. */
public final class HeartbeatOfSide implements HeartbeatWorkflow {
  @Override
  public void run() {
    Workflow.sleep(Duration.ofHours(1));
  }

  @Override
  public void beat(Beat beat) {
    Workflow.upsertMemo(Map.of(BEAT, beat));
  }
}
