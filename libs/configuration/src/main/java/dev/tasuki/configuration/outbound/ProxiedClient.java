package dev.tasuki.configuration.outbound;

import java.io.IOException;
import java.net.Authenticator;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.net.http.WebSocket;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Gives the proxy its login with each request. The JDK sends that header to the proxy only, never
 * to the server. An {@link Authenticator} would also turn a server's own 401 into an exception.
 */
final class ProxiedClient extends ForwardingClient {
  private static final String LOGIN = "Proxy-Authorization";

  private final Outbound outbound;

  ProxiedClient(HttpClient client, Outbound outbound) {
    super(client);
    this.outbound = outbound;
  }

  private HttpRequest withLogin(HttpRequest request) {
    return outbound
        .proxyFor(request.uri())
        .flatMap(_ -> outbound.proxyAuthorization())
        .map(
            login ->
                HttpRequest.newBuilder(request, (_, _) -> true).setHeader(LOGIN, login).build())
        .orElse(request);
  }

  @Override
  public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> body)
      throws IOException, InterruptedException {
    HttpResponse<T> answer = client.send(withLogin(request), body);
    outbound.requireServersAnswer(request.uri(), answer.statusCode());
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
        .thenCompose(
            answer ->
                outbound
                    .refusalIn(request.uri(), answer.statusCode())
                    .map(CompletableFuture::<HttpResponse<T>>failedFuture)
                    .orElseGet(() -> CompletableFuture.completedFuture(answer)));
  }

  @Override
  public WebSocket.Builder newWebSocketBuilder() {
    WebSocket.Builder builder = client.newWebSocketBuilder();
    return outbound.proxyAuthorization().map(login -> builder.header(LOGIN, login)).orElse(builder);
  }
}
