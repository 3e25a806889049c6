package dev.tasuki.sandbox.fake;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A small HTTP server on the loopback interface; every request has a thread of its own, so that it
 * may be held.
 */
public final class LoopbackHttp implements AutoCloseable {
  static {
    // Without it every answer waits 40 ms for the other side's acknowledgement.
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  private LoopbackHttp(HttpServer server) {
    this.server = server;
  }

  /**
   * A request, its body whole. Header names are in lower case; the values of a repeated header are
   * joined by commas.
   */
  public record Request(
      String method,
      String rawPath,
      String query,
      SortedMap<String, String> headers,
      Content body) {
    /** The path with its escapes decoded. */
    public String path() {
      return URLDecoder.decode(rawPath.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** The parameters of its query. */
    public SortedMap<String, String> parameters() {
      return pairs(query);
    }

    /** The fields of the form that is its body. */
    public SortedMap<String, String> form() {
      return pairs(body.text());
    }

    private static SortedMap<String, String> pairs(String encoded) {
      SortedMap<String, String> pairs = new TreeMap<>();
      for (String pair : encoded.split("&", -1)) {
        int equals = pair.indexOf('=');
        if (equals > 0) {
          pairs.put(
              URLDecoder.decode(pair.substring(0, equals), StandardCharsets.UTF_8),
              URLDecoder.decode(pair.substring(equals + 1), StandardCharsets.UTF_8));
        }
      }
      return pairs;
    }

    /** The value of a header, by its name in lower case; empty text if it is missing. */
    public String header(String name) {
      return headers.getOrDefault(name, "");
    }
  }

  /**
   * An answer.
   *
   * @param headers more than the content type and the length
   * @param sequel writes the body in place of {@code body}, for as long as it likes
   */
  public record Response(
      int status,
      String contentType,
      Content body,
      SortedMap<String, String> headers,
      Optional<Sequel> sequel) {
    public Response(
        int status, String contentType, Content body, SortedMap<String, String> headers) {
      this(status, contentType, body, headers, Optional.empty());
    }

    public Response(int status, String contentType, Content body) {
      this(status, contentType, body, new TreeMap<>());
    }

    public static Response json(int status, Object body) {
      return new Response(status, "application/json; charset=utf-8", Content.of(Json.write(body)));
    }

    public static Response streamed(String contentType, Sequel sequel) {
      return new Response(200, contentType, Content.of(""), new TreeMap<>(), Optional.of(sequel));
    }

    public static Response text(int status, String body) {
      return new Response(status, "text/plain; charset=utf-8", Content.of(body));
    }

    public Response with(String header, String value) {
      SortedMap<String, String> more = new TreeMap<>(headers);
      more.put(header, value);
      return new Response(status, contentType, body, more, sequel);
    }

    public boolean ok() {
      return status / 100 == 2;
    }
  }

  /** A body that is sent piece by piece. */
  @FunctionalInterface
  public interface Sequel {
    void writeTo(OutputStream out) throws IOException, InterruptedException;
  }

  /** Answers requests; an empty answer cuts the connection. */
  @FunctionalInterface
  public interface Handler {
    Optional<Response> answer(Request request) throws IOException, InterruptedException;
  }

  /**
   * Starts serving.
   *
   * @param port of 127.0.0.1; 0 for any that is free
   * @throws RunbookException with {@link RunbookError#PORT_TAKEN}
   */
  public static LoopbackHttp start(int port, Handler handler) {
    try {
      HttpServer server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
      LoopbackHttp http = new LoopbackHttp(server);
      server.createContext("/", exchange -> serve(exchange, handler));
      server.setExecutor(http.threads);
      server.start();
      return http;
    } catch (BindException e) {
      throw new RunbookException(RunbookError.PORT_TAKEN, Text.of("port.taken", port), e);
    } catch (IOException e) {
      throw new RunbookException(RunbookError.PORT_TAKEN, Text.of("port.listen", port), e);
    }
  }

  public int port() {
    return server.getAddress().getPort();
  }

  /** Without a slash at the end. */
  public String url() {
    return "http://127.0.0.1:" + port();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  private static void serve(HttpExchange exchange, Handler handler) throws IOException {
    try (exchange) {
      SortedMap<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      exchange
          .getRequestHeaders()
          .forEach((name, values) -> headers.put(name, String.join(",", values)));
      String query = exchange.getRequestURI().getRawQuery();
      Request request =
          new Request(
              exchange.getRequestMethod(),
              exchange.getRequestURI().getRawPath(),
              query == null ? "" : query,
              headers,
              Content.of(exchange.getRequestBody().readAllBytes()));
      Optional<Response> answer = handler.answer(request);
      if (answer.isPresent()) {
        send(exchange, answer.get());
      }
    } catch (InterruptedException e) {
      // The server is closing: the caller sees its connection cut, as from a server that dies.
      Thread.currentThread().interrupt();
    }
  }

  private static void send(HttpExchange exchange, Response response)
      throws IOException, InterruptedException {
    exchange.getResponseHeaders().set("Content-Type", response.contentType());
    response.headers().forEach(exchange.getResponseHeaders()::set);
    if (response.sequel().isPresent()) {
      exchange.sendResponseHeaders(response.status(), 0);
      exchange.getResponseBody().flush();
      response.sequel().get().writeTo(exchange.getResponseBody());
      return;
    }
    if (response.body().isEmpty() || exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(response.status(), -1);
      return;
    }
    byte[] body = response.body().bytes();
    exchange.sendResponseHeaders(response.status(), body.length);
    exchange.getResponseBody().write(body);
  }
}
