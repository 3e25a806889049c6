package dev.tasuki.sdk.testing;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** Sends each request through an {@link Interrupter}. As in a worker, closing it does nothing. */
final class InterruptedClient extends HttpClient {
  private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");

  private final HttpClient client;
  private final Interrupter interrupter;

  InterruptedClient(HttpClient client, Interrupter interrupter) {
    this.client = client instanceof InterruptedClient outer ? outer.client : client;
    this.interrupter = interrupter;
  }

  @Override
  public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> body) throws IOException {
    return interrupter.request(
        request.method() + " " + request.uri().getPath(),
        !READS.contains(request.method()),
        () -> forward(request, body),
        Optional.of(status -> new GatewayError<>(request, status, body)));
  }

  private <T> HttpResponse<T> forward(HttpRequest request, BodyHandler<T> body) throws IOException {
    Duration limit = interrupter.requestTimeout();
    Duration timeout = request.timeout().filter(own -> own.compareTo(limit) < 0).orElse(limit);
    try {
      return client.send(
          HttpRequest.newBuilder(request, (name, value) -> true).timeout(timeout).build(), body);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("The test's thread was interrupted.");
    }
  }

  /** Sends at once, so that the requests have the same order in every case. */
  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> body) {
    try {
      return CompletableFuture.completedFuture(send(request, body));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> body, @Nullable PushPromiseHandler<T> pushes) {
    return sendAsync(request, body);
  }

  @Override
  public Optional<CookieHandler> cookieHandler() {
    return client.cookieHandler();
  }

  @Override
  public Optional<Duration> connectTimeout() {
    return client.connectTimeout();
  }

  @Override
  public Redirect followRedirects() {
    return client.followRedirects();
  }

  @Override
  public Optional<ProxySelector> proxy() {
    return client.proxy();
  }

  @Override
  public SSLContext sslContext() {
    return client.sslContext();
  }

  @Override
  public SSLParameters sslParameters() {
    return client.sslParameters();
  }

  @Override
  public Optional<Authenticator> authenticator() {
    return client.authenticator();
  }

  @Override
  public Version version() {
    return client.version();
  }

  @Override
  public Optional<Executor> executor() {
    return client.executor();
  }
}
