package dev.tasuki.activities.kubernetes.access;

import dev.tasuki.configuration.outbound.ForwardingClient;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;

/** Sends each request within the bounds of its cluster. */
final class BoundedClient extends ForwardingClient {
  private final BoundedHttp bounds;

  BoundedClient(HttpClient client, BoundedHttp bounds) {
    super(client);
    this.bounds = bounds;
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, HttpResponse.BodyHandler<T> handler) {
    return bounds.within(() -> client.sendAsync(bounds.timed(request), handler));
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request,
      HttpResponse.BodyHandler<T> handler,
      HttpResponse.PushPromiseHandler<T> pushed) {
    return bounds.within(() -> client.sendAsync(bounds.timed(request), handler, pushed));
  }

  /** The Kubernetes client sends nothing this way. */
  @Override
  public <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> handler)
      throws IOException, InterruptedException {
    return client.send(bounds.timed(request), handler);
  }
}
