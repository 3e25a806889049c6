package dev.tasuki.starter.identity;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.starter.run.RunPresence;
import dev.tasuki.starter.run.TemporalFailures;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.error.RunbookException;
import io.temporal.api.enums.v1.WorkflowIdConflictPolicy;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sessions whose users have signed out. Each is a workflow that no worker serves, so that all
 * starters agree on it, and Temporal ends it when the session would have expired.
 */
@Singleton
final class EndedSessions {
  private static final Logger LOG = LoggerFactory.getLogger(EndedSessions.class);
  private static final String TYPE = "tasuki-signed-out";

  private final WorkflowClient client;
  private final TemporalRuns temporal;
  private final Cache<String, Boolean> known =
      CacheBuilder.newBuilder().maximumSize(10_000).build();

  EndedSessions(WorkflowClient client, TemporalRuns temporal) {
    this.client = client;
    this.temporal = temporal;
  }

  /**
   * Ends a session at every starter.
   *
   * @throws RunbookException {@code TEMPORAL_UNREACHABLE}; it has then ended at this one only
   */
  void add(String session, Duration left) {
    String id = idOf(session);
    known.put(id, true);
    WorkflowOptions options =
        WorkflowOptions.newBuilder()
            .setWorkflowId(id)
            .setTaskQueue(TYPE)
            .setWorkflowExecutionTimeout(left)
            .setWorkflowIdConflictPolicy(
                WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_USE_EXISTING)
            .build();
    try {
      client.newUntypedWorkflowStub(TYPE, options).start();
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, id);
    }
  }

  /**
   * While Temporal is away only what this starter has seen counts, so that the console can still
   * say what is wrong.
   */
  boolean has(String session) {
    String id = idOf(session);
    if (known.getIfPresent(id) != null) {
      return true;
    }
    try {
      if (temporal.within(Duration.ofSeconds(5), () -> temporal.presence(id)) == RunPresence.NONE) {
        return false;
      }
    } catch (RunbookException e) {
      LOG.info(
          "it is not known whether a session was ended at another starter: {}", e.getMessage());
      return false;
    }
    known.put(id, true);
    return true;
  }

  private static String idOf(String session) {
    return TYPE + "-" + JournalEntry.shortDigest(session);
  }
}
