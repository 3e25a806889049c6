package dev.tasuki.workflows.failover;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.workflows.failover.HeartbeatWorkflow.Beat;
import dev.tasuki.workflows.run.TaskQueues;
import io.grpc.Status;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Sends a heartbeat through Temporal and the payload store, and reads what has arrived. */
public record SideHeartbeats(WorkflowClient client, Optional<SharedStore> store) {
  public static final Duration EVERY = Duration.ofMinutes(1);

  void send(String cluster, Beat beat) throws IOException {
    client
        .newUntypedWorkflowStub(
            HeartbeatWorkflow.TYPE,
            WorkflowOptions.newBuilder()
                .setWorkflowId(HeartbeatWorkflow.TYPE)
                .setTaskQueue(TaskQueues.DEFAULT)
                .setMemo(Map.of(HeartbeatWorkflow.BEAT, beat))
                .setStaticSummary("Heartbeat for the standby")
                .build())
        .signalWithStart(HeartbeatWorkflow.BEAT, new Object[] {beat}, new Object[0]);
    if (store.isPresent()) {
      store.get().write(file(cluster), beat.at().toString().getBytes(US_ASCII));
    }
  }

  Optional<Beat> inTemporal() {
    WorkflowStub heartbeat = client.newUntypedWorkflowStub(HeartbeatWorkflow.TYPE);
    try {
      return Optional.ofNullable(
          (Beat) heartbeat.describe().getMemo(HeartbeatWorkflow.BEAT, Beat.class));
    } catch (RuntimeException e) {
      if (Status.fromThrowable(e).getCode() == Status.Code.NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  Optional<Instant> inStore(String cluster) throws IOException {
    return store
        .orElseThrow()
        .read(file(cluster))
        .map(it -> Instant.parse(new String(it, US_ASCII)));
  }

  /** Each side has its own, since the stores copy their files to each other. */
  private static String file(String cluster) {
    return "heartbeats/" + JournalEntry.shortDigest(cluster);
  }
}
