package dev.tasuki.activities.tests.kubernetes;

import dev.tasuki.catalogue.kubernetes.ListObjects;
import dev.tasuki.sandbox.controlplane.ApiAccess;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A process that lists pods twice by the worker's own handler, and says how many there were and how
 * many milliseconds the second time took: a heap that is too small ends it.
 */
final class ListedPods {
  /** Before what it says; logs go the same way. */
  static final String SAYS = "listed: ";

  private static final int ATTEMPTS = 5;

  private ListedPods() {}

  /**
   * Runs it.
   *
   * @param arguments URL, a file with the authority, a token, and a label selector
   */
  public static void main(String[] arguments) throws IOException {
    ApiAccess access =
        new ApiAccess(arguments[0], Files.readString(Path.of(arguments[1])), arguments[2]);
    try (HandlersOnCluster handlers = HandlersOnCluster.of(access)) {
      var _ = list(handlers, arguments[3]);
      long began = System.nanoTime();
      int count = list(handlers, arguments[3]);
      System.out.println(
          SAYS + count + " " + Duration.ofNanos(System.nanoTime() - began).toMillis());
    }
  }

  /** Like the engine, it repeats a read that has timed out, as happens on a busy machine. */
  private static int list(HandlersOnCluster handlers, String selector) {
    for (int attempt = 1; ; attempt++) {
      try {
        return listOnce(handlers, selector);
      } catch (KubernetesClientException e) {
        if (attempt == ATTEMPTS || !(e.getCause() instanceof HttpTimeoutException)) {
          throw e;
        }
      }
    }
  }

  private static int listOnce(HandlersOnCluster handlers, String selector) {
    return handlers
        .output(
            ListObjects.CONTRACT,
            new ListObjects.Input("Pod", "", "", selector, "", List.of(), 5_000))
        .items()
        .size();
  }
}
