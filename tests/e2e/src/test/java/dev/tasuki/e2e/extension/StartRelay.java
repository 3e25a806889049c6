package dev.tasuki.e2e.extension;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Passes requests on to the starter, and drops the connection when the first run has started. */
final class StartRelay implements AutoCloseable {

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<StartAnswer> starts = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final String starter;

  StartRelay(String starter) throws IOException {
    this.starter = starter;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::pass);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Returns the starter's answers, once it has accepted at least so many requests to start. */
  List<StartAnswer> awaitStarts(int count) {
    assertThat(Await.until(TeamInstallation.PATIENCE, () -> starts.size() >= count))
        .as("%d accepted starts", count)
        .isTrue();
    return List.copyOf(starts);
  }

  private void pass(HttpExchange exchange) throws IOException {
    try (exchange) {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(URI.create(starter + exchange.getRequestURI()))
              .method(
                  exchange.getRequestMethod(),
                  HttpRequest.BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
      for (String name : List.of("Authorization", "Content-Type", "Idempotency-Key")) {
        exchange
            .getRequestHeaders()
            .getOrDefault(name, List.of())
            .forEach(value -> request.header(name, value));
      }
      HttpResponse<String> response =
          client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
      if (response.statusCode() == 202) {
        starts.add(Json.read(response.body(), StartAnswer.class));
        if (starts.size() == 1) {
          return;
        }
      }
      exchange
          .getResponseHeaders()
          .put("Content-Type", response.headers().allValues("Content-Type"));
      exchange.sendResponseHeaders(response.statusCode(), 0);
      exchange.getResponseBody().write(response.body().getBytes(UTF_8));
    }
  }

  @Override
  public void close() {
    client.shutdownNow();
    server.stop(0);
  }
}
