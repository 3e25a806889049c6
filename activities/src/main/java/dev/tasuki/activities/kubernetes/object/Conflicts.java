package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.handler.Attempt;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.function.Supplier;

/** An object that changed between reading and changing it is read, and decided on, again. */
public final class Conflicts {
  /** The controller of a workload that is being rolled out changes it many times in a second. */
  private static final int MOST = 8;

  private static final Duration FIRST_PAUSE = Duration.ofMillis(20);

  private Conflicts() {}

  /** Runs the whole of reading, deciding and changing, at most eight times within some seconds. */
  public static <T> T readAgain(Attempt attempt, Supplier<T> readAndChange) {
    Duration pause = FIRST_PAUSE;
    for (int tried = 1; ; tried++) {
      try {
        return readAndChange.get();
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || tried == MOST) {
          throw e;
        }
        attempt.pause(pause);
        pause = pause.multipliedBy(2);
      }
    }
  }
}
