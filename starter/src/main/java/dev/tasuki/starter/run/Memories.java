package dev.tasuki.starter.run;

import dev.tasuki.protocol.notice.Notice;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.memory.MemoryWorkflow;
import dev.tasuki.workflows.memory.Remembered;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * State that all starters share through Temporal: which alerts already had a run, and which notices
 * were sent. Thread-safe.
 */
public final class Memories {
  /** Users are told again after a quiet day: Alertmanager repeats an alert every few hours. */
  private static final Duration TOLD = Duration.ofDays(1);

  /** Longer than Alertmanager can wait before it repeats an alert. */
  private static final Duration ANSWERED = Duration.ofDays(7);

  /** The minimum interval before the same record is sent to Temporal again. */
  private static final long FRESH_NANOS = Duration.ofHours(1).toNanos();

  private static final int REMEMBERED = 10_000;

  private final WorkflowClient client;
  private final TemporalRuns temporal;
  private final boolean announce;
  private final LongSupplier nanos;

  private final Map<String, Long> said =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
          return size() > REMEMBERED;
        }
      };

  /**
   * Creates a client for the shared state.
   *
   * @param announce whether there is a Slack for the notices that name no chat
   * @param nanos a monotonic clock
   */
  public Memories(
      WorkflowClient client, TemporalRuns temporal, boolean announce, LongSupplier nanos) {
    this.client = client;
    this.temporal = temporal;
    this.announce = announce;
    this.nanos = nanos;
  }

  /**
   * Remembers, for as long as the alert is sent again, that it had this run: Temporal forgets runs
   * some time after their end.
   */
  public void answered(String run) {
    remember(MemoryWorkflow.idOf(run), new Remembered(ANSWERED, Optional.empty()));
  }

  /** Whether an alert had this run, which Temporal has forgotten. */
  public boolean hadRun(String run) {
    return temporal.presence(MemoryWorkflow.idOf(run)) != RunPresence.NONE;
  }

  /** Remembers that a heartbeat came, until none has come for so long. */
  public void heard(String heartbeat, Duration within) {
    send(idOf(heartbeat, within), new Remembered(within, Optional.empty()));
  }

  /**
   * Since when a heartbeat has been overdue; the epoch if none is remembered, and absent while it
   * comes.
   */
  public Optional<Instant> overdueSince(String heartbeat, Duration within) {
    String id = idOf(heartbeat, within);
    return switch (temporal.presence(id)) {
      case OPEN -> Optional.empty();
      case NONE -> Optional.of(Instant.EPOCH);
      case OVER -> Optional.ofNullable(temporal.describe(id).getCloseTime());
    };
  }

  private static String idOf(String heartbeat, Duration within) {
    return MemoryWorkflow.idOf("heartbeat-" + heartbeat + "-" + within.toSeconds());
  }

  /**
   * Notifies users of a problem, unless they were already notified.
   *
   * @param kind the deduplication key
   */
  public void tell(Notice notice, List<String> kind) {
    if (announce || notice.forOwner().isPresent()) {
      remember(MemoryWorkflow.idOf(Json.digest(kind)), new Remembered(TOLD, Optional.of(notice)));
    }
  }

  private void remember(String id, Remembered thing) {
    if (!fresh(id)) {
      send(id, thing);
      said(id);
    }
  }

  private void send(String id, Remembered thing) {
    try {
      var _ =
          client
              .newUntypedWorkflowStub(
                  MemoryWorkflow.TYPE,
                  WorkflowOptions.newBuilder()
                      .setWorkflowId(id)
                      .setTaskQueue(TaskQueues.DEFAULT)
                      .setStaticSummary("Remembers something for as long as it is heard of")
                      .build())
              .signalWithStart(MemoryWorkflow.AGAIN, new Object[] {}, new Object[] {thing});
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, id);
    }
  }

  private synchronized boolean fresh(String id) {
    Long at = said.get(id);
    return at != null && nanos.getAsLong() - at < FRESH_NANOS;
  }

  private synchronized void said(String id) {
    said.remove(id);
    said.put(id, nanos.getAsLong());
  }
}
