package dev.tasuki.configuration.outbound;

import dev.tasuki.values.problem.ProxyRefusal;
import java.io.IOException;
import java.net.Authenticator;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.net.http.WebSocket;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Gives the proxy its login with each request. The JDK sends that header to the proxy only, never
 * to the server. An {@link Authenticator} would also turn a server's own 401 into an exception.
 */
final class ProxiedClient extends ForwardingClient {
  private static final String LOGIN = "Proxy-Authorization";

  /** What the client needs to know about the proxy. */
  interface Route {
    Optional<HttpProxy> proxyFor(URI url);

    Optional<String> proxyAuthorization();

    Optional<ProxyRefusal> refusalIn(URI url, int status);

    void requireServersAnswer(URI url, int status) throws ProxyRefusal;
  }

  private final Route route;

  ProxiedClient(HttpClient client, Route route) {
    super(client);
    this.route = route;
  }

  private HttpRequest withLogin(HttpRequest request) {
    return route
        .proxyFor(request.uri())
        .flatMap(_ -> route.proxyAuthorization())
        .map(login ->
            HttpRequest.newBuilder(request, (_, _) -> true).setHeader(LOGIN, login).build())
        .orElse(request);
  }

  @Override
  public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> body)
      throws IOException, InterruptedException {
    HttpResponse<T> answer = client.send(withLogin(request), body);
    route.requireServersAnswer(request.uri(), answer.statusCode());
    return answer;
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> body) {
    return sendAsync(request, body, null);
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> body, @Nullable PushPromiseHandler<T> pushes) {
    return client
        .sendAsync(withLogin(request), body, pushes)
        .thenCompose(answer ->
            route
                .refusalIn(request.uri(), answer.statusCode())
                .map(CompletableFuture::<HttpResponse<T>>failedFuture)
                .orElseGet(() -> CompletableFuture.completedFuture(answer)));
  }

  @Override
  public WebSocket.Builder newWebSocketBuilder() {
    WebSocket.Builder builder = client.newWebSocketBuilder();
    return route.proxyAuthorization().map(login -> builder.header(LOGIN, login)).orElse(builder);
  }
}
