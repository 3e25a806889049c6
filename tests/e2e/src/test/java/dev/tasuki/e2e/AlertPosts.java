package dev.tasuki.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Posts an alert to a starter whose Temporal and worker run. On a busy machine the starter may
 * rightly stop waiting for them and ask for a repeat. Any other 503 is its mistake, and is
 * returned.
 */
final class AlertPosts {
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  /** Below every time limit that the starter has on the way of an alert. */
  private static final Duration SHORTEST_TIMEOUT = Duration.ofSeconds(2);

  private static final Set<String> TIMEOUTS =
      Set.of(
          RunbookError.ALERTS_DEFERRED.id(),
          RunbookError.NO_WORKER.id(),
          RunbookError.TEMPORAL_UNREACHABLE.id());

  private AlertPosts() {}

  static StarterApi.Answer answerTo(Supplier<StarterApi.Answer> post) {
    return answerTo(post, System::nanoTime);
  }

  static StarterApi.Answer answerTo(Supplier<StarterApi.Answer> post, LongSupplier nanos) {
    long began = nanos.getAsLong();
    AtomicReference<StarterApi.Answer> last = new AtomicReference<>();
    var _ =
        Await.until(
            PATIENCE,
            () -> {
              last.set(post.get());
              return !followsATimeout(last.get(), Duration.ofNanos(nanos.getAsLong() - began));
            });
    return last.get();
  }

  private static boolean followsATimeout(StarterApi.Answer answer, Duration waited) {
    return answer.status() == 503
        && waited.compareTo(SHORTEST_TIMEOUT) >= 0
        && TIMEOUTS.contains(Json.read(answer.body(), JsonNode.class).path("code").asText());
  }
}
