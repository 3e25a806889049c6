package dev.tasuki.activities.plugin;

import dev.tasuki.activities.dispatch.AuditIds;
import dev.tasuki.activities.dispatch.NetworkFailures;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.kubernetes.access.ClusterLogin;
import dev.tasuki.configuration.outbound.ForwardingClient;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.net.http.HttpTimeoutException;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP client of one call of an action. It fences each change request, and limits the time and
 * size of each response. The JDK's client resends only GET and HEAD.
 */
final class FencedClient extends ForwardingClient {
  private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");
  private static final long MOST_BYTES = 64L * 1024 * 1024;

  private final CallGuard guard;
  private final Duration limit;
  private final Optional<ClusterLogin> cluster;

  /** The client for reads, if they use another identity. */
  private final Optional<HttpClient> reader;

  FencedClient(
      HttpClient client,
      CallGuard guard,
      Duration limit,
      Optional<ClusterLogin> cluster,
      Optional<HttpClient> reader) {
    super(client);
    this.reader = reader;
    this.guard = guard;
    this.limit = limit;
    this.cluster = cluster;
  }

  @Override
  public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> body)
      throws IOException, InterruptedException {
    try {
      return sendAsync(request, body).get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    }
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> body) {
    boolean changes = guard.applies() && !READS.contains(request.method());
    if (!changes && reader.isPresent()) {
      return reader.get().sendAsync(request, body);
    }
    HttpRequest.Builder ready =
        guard.serve(() ->
            cluster
                .map(login -> login.authorized(request))
                .orElseGet(() -> HttpRequest.newBuilder(request, (_, _) -> true)));
    Runnable rejected = changes ? fence(ready) : () -> {};
    CompletableFuture<HttpResponse<T>> exchange =
        client.sendAsync(ready.build(), BodyHandlers.limiting(body, MOST_BYTES));
    if (changes) {
      guard.inFlight(exchange);
    }
    // A request's own timeout ends with the response's headers.
    return exchange
        .copy()
        .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
        .handleAsync(
            (response, failure) -> {
              if (failure instanceof TimeoutException) {
                exchange.cancel(true);
                throw new CompletionException(new HttpTimeoutException("request timed out"));
              }
              if (failure == null ? response.statusCode() / 100 == 4 : neverLeft(failure)) {
                rejected.run();
              }
              if (failure != null) {
                throw failure instanceof CompletionException wrapped
                    ? wrapped
                    : new CompletionException(failure);
              }
              return response;
            },
            Thread::startVirtualThread);
  }

  /** HTTP/1.1 has no push promises. */
  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> body, @Nullable PushPromiseHandler<T> pushes) {
    return sendAsync(request, body);
  }

  /** Passes the fence, and returns what to do if the request turns out to have had no effect. */
  private Runnable fence(HttpRequest.Builder request) {
    if (cluster.isEmpty()) {
      guard.fenceUnaudited();
      return guard::rejected;
    }
    guard.fence();
    Optional<String> auditId = AuditIds.take();
    auditId.ifPresent(id -> request.setHeader("Audit-ID", id));
    return () -> {
      guard.rejected();
      auditId.ifPresent(id -> AuditIds.answered(id, true));
    };
  }

  private static boolean neverLeft(Throwable failure) {
    return new NetworkFailures()
        .read(failure)
        .filter(TargetFailure.Unsent.class::isInstance)
        .isPresent();
  }

  @Override
  public WebSocket.Builder newWebSocketBuilder() {
    throw ActionFailures.broken(Text.of("plugin-code.web-socket"));
  }

  @Override
  public void close() {
    // The context closes the client, so that an action can ask for it again.
  }
}
