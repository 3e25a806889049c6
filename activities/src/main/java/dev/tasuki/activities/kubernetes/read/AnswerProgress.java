package dev.tasuki.activities.kubernetes.read;

import dev.tasuki.activities.kubernetes.access.RequestTimes;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/** Waits for one answer of an API server, and longer while that answer keeps coming. */
final class AnswerProgress {
  private final URI uri;
  private final AtomicLong receivedBytes = new AtomicLong();

  AnswerProgress(URI uri) {
    this.uri = uri;
  }

  /** How long the whole answer may take, by what has been read of it. */
  Duration allowed() {
    return RequestTimes.read(uri, receivedBytes.get());
  }

  /** The answer's body; what is read from it counts as progress. */
  InputStream counting(InputStream body) {
    return new FilterInputStream(body) {
      @Override
      public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = super.read(buffer, offset, length);
        receivedBytes.addAndGet(Math.max(count, 0));
        return count;
      }
    };
  }

  <T> T await(Future<T> answer) throws ExecutionException, InterruptedException, TimeoutException {
    Duration waited = Duration.ZERO;
    while (true) {
      Duration allowed = allowed();
      try {
        return answer.get(allowed.minus(waited).toMillis(), TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        if (allowed().equals(allowed)) {
          throw e;
        }
        waited = allowed;
      }
    }
  }
}
