package dev.tasuki.activities.aws.sdk;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;

/**
 * One HTTP request. The fence and the timeout are applied here, below the SDK, because class
 * loading, marshalling and signing can take seconds that the settling time does not allow for.
 */
final class Transmission {
  static final ScopedValue<Transmission> CURRENT = ScopedValue.newInstance();
  private static final int ANSWER_BYTES = 16 * 1024 * 1024;

  private final Runnable fence;
  private final Duration limit;
  private boolean begun;
  private boolean tooLarge;
  private volatile boolean timedOut;

  Transmission(Runnable fence, Duration limit) {
    this.fence = fence;
    this.limit = limit;
  }

  /** Whether anything may have left the worker. */
  boolean begun() {
    return begun;
  }

  boolean tooLarge() {
    return tooLarge;
  }

  boolean timedOut() {
    return timedOut;
  }

  private void abortLate(ExecutableHttpRequest request) {
    timedOut = true;
    request.abort();
  }

  private HttpExecuteResponse send(ExecutableHttpRequest request, ScheduledExecutorService timer)
      throws IOException {
    fence.run();
    begun = true;
    Future<?> deadline =
        timer.schedule(() -> abortLate(request), limit.toMillis(), TimeUnit.MILLISECONDS);
    try {
      HttpExecuteResponse response = request.call();
      if (response.responseBody().isEmpty()) {
        return response;
      }
      try (InputStream body = response.responseBody().get()) {
        byte[] bytes = body.readNBytes(ANSWER_BYTES + 1);
        tooLarge = bytes.length > ANSWER_BYTES;
        if (tooLarge) {
          request.abort();
          throw new IOException("too large");
        }
        return HttpExecuteResponse.builder()
            .response(response.httpResponse())
            .responseBody(AbortableInputStream.create(new ByteArrayInputStream(bytes)))
            .build();
      }
    } finally {
      deadline.cancel(false);
    }
  }

  /** Sends each request as the {@link #CURRENT} transmission. */
  record FencedHttp(SdkHttpClient http, ScheduledExecutorService timer) implements SdkHttpClient {
    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
      ExecutableHttpRequest prepared = http.prepareRequest(request);
      return new ExecutableHttpRequest() {
        @Override
        public HttpExecuteResponse call() throws IOException {
          return CURRENT.get().send(prepared, timer);
        }

        @Override
        public void abort() {
          prepared.abort();
        }
      };
    }

    @Override
    public void close() {
      http.close();
      timer.shutdownNow();
    }
  }
}
