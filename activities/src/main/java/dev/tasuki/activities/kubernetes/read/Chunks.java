package dev.tasuki.activities.kubernetes.read;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Reads a list in chunks using continue tokens, and restarts if a token expires (410). */
final class Chunks {
  /** More than this at once takes an API server too long. */
  private static final int SIZE = 500;

  private static final int RESTARTS = 3;

  private Chunks() {}

  /**
   * The paging parameters of one request.
   *
   * @param limit the maximum number of objects
   * @param from the continue token; empty for the first chunk
   */
  record Part(int limit, String from) {}

  /** Reads one chunk after the other, of one list from its beginning. */
  @FunctionalInterface
  interface Reader<T> {
    /**
     * Reads a chunk.
     *
     * @param kept to which each of its objects is added
     * @return where the next one goes on; empty after the last
     */
    String read(Part part, Kept<T> kept);
  }

  /** What a list has brought so far. */
  static final class Kept<T> {
    private final List<T> all = new ArrayList<>();
    private final int most;

    private Kept(int most) {
      this.most = most;
    }

    int size() {
      return all.size();
    }

    /**
     * Adds one more.
     *
     * @param one made only if there may be one more
     * @throws RunbookException {@code TARGET_INVALID} if there may not
     */
    void add(Supplier<T> one) {
      if (all.size() == most) {
        throw new RunbookException(RunbookError.TARGET_INVALID, Text.of("list.too-many", most));
      }
      all.add(one.get());
    }
  }

  /**
   * The whole list.
   *
   * @param most more than this is an error
   * @param begin asked for a new reader each time that the list is begun
   * @throws RunbookException {@code TARGET_INVALID} when there is more
   */
  static <T> List<T> all(int most, Supplier<Reader<T>> begin) {
    for (int restarts = 0; ; restarts++) {
      try {
        return once(most, begin.get());
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_GONE || restarts == RESTARTS) {
          throw e;
        }
      }
    }
  }

  private static <T> List<T> once(int most, Reader<T> reader) {
    Kept<T> kept = new Kept<>(most);
    int limit = Math.min(SIZE, most + 1);
    String next = "";
    do {
      next = reader.read(new Part(limit, next), kept);
    } while (!next.isEmpty());
    return kept.all;
  }
}
