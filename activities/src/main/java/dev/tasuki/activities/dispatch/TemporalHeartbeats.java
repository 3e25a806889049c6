package dev.tasuki.activities.dispatch;

import dev.tasuki.values.error.RunbookException;
import io.temporal.client.ActivityCanceledException;
import io.temporal.client.ActivityCompletionClient;
import io.temporal.client.ActivityCompletionException;
import io.temporal.client.ActivityNotExistsException;
import io.temporal.client.ActivityPausedException;
import io.temporal.client.ActivityResetException;
import io.temporal.client.WorkflowClient;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.RawValue;
import io.temporal.payload.context.WorkflowSerializationContext;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Heartbeats by task token. The activity context's own heartbeat is throttled in the client and
 * would let an attempt act that Temporal has given up on.
 */
final class TemporalHeartbeats implements Heartbeats {
  private static final Logger LOG = LoggerFactory.getLogger(TemporalHeartbeats.class);

  private final ActivityCompletionClient client;
  private final byte[] taskToken;

  /** The SDK gives its converter no workflow context for a heartbeat, so this one has its own. */
  private final DataConverter ofRun;

  TemporalHeartbeats(WorkflowClient client, String run, byte[] taskToken) {

    this.client = client.newActivityCompletionClient();
    this.ofRun =
        client
            .getOptions()
            .getDataConverter()
            .withContext(new WorkflowSerializationContext(client.getOptions().getNamespace(), run));
    this.taskToken = taskToken.clone();
  }

  @Override
  public Standing beat(SortedMap<String, Object> details) {
    try {
      client.heartbeat(taskToken, new RawValue(ofRun.toPayload(details).orElseThrow()));
      return Standing.CURRENT;
    } catch (ActivityCompletionException | RunbookException e) {
      return after(e);
    }
  }

  static Standing after(RuntimeException e) {
    // The SDK's completion client wraps what the server has reported.
    return switch (e.getCause() instanceof ActivityCompletionException cause ? cause : e) {
      case ActivityCanceledException _ -> Standing.CANCELLED;
      case ActivityPausedException _, ActivityResetException _ -> Standing.SUSPENDED;
      case ActivityNotExistsException _ -> Standing.GONE;
      default -> {
        LOG.warn("a heartbeat got no answer: {}", e.getMessage());
        yield Standing.UNREACHABLE;
      }
    };
  }
}
