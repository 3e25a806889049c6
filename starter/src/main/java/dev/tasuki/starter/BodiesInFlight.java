package dev.tasuki.starter;

import com.google.common.collect.Maps;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.micronaut.core.order.Ordered;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.filter.FilterContinuation;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the bytes of the large bodies that the starter reads at once, on every route. A request
 * waits unread for its turn. Small ones, such as an approval, never wait, and the API, the console,
 * alerts and Slack cannot take each other's room.
 */
@ServerFilter(value = ServerFilter.MATCH_ALL_PATTERN, methods = HttpMethod.POST)
final class BodiesInFlight implements Ordered {
  private static final int SMALL_BYTES = 64 * 1024;
  private static final int ROOM_BYTES = 2 * StarterServer.BODY_BYTES;
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final Map<String, Semaphore> rooms =
      Maps.toMap(
          List.of("api", "console", "alerts", "slack"), _ -> new Semaphore(ROOM_BYTES, true));
  private final Semaphore elsewhere = new Semaphore(StarterServer.BODY_BYTES, true);

  @RequestFilter
  @ExecuteOn(TaskExecutors.BLOCKING)
  HttpResponse<?> admit(HttpRequest<?> request, FilterContinuation<HttpResponse<?>> rest)
      throws InterruptedException {
    boolean chunked = request.getHeaders().contains("Transfer-Encoding");
    int bytes =
        Math.clamp(
            chunked ? Long.MAX_VALUE : request.getContentLength(), 0, StarterServer.BODY_BYTES);
    if (bytes <= SMALL_BYTES) {
      return rest.proceed();
    }
    Semaphore room =
        rooms.getOrDefault(request.getPath().replaceFirst("(?s)^/([^/]*).*", "$1"), elsewhere);
    if (!room.tryAcquire(bytes, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
      throw new RunbookException(RunbookError.STARTER_BUSY, Text.of("request.busy"));
    }
    try {
      return rest.proceed();
    } finally {
      room.release(bytes);
    }
  }

  /** After authentication, so that a stranger takes no room where a token is needed. */
  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }
}
