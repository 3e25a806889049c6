package dev.tasuki.activities.aws;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.tasuki.activities.aws.call.AwsAccess.AwsGrant;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.dispatch.LoopbackServer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/** An AWS that gives the queued answers in order, and the last one again; records what is asked. */
public final class QueuedAws implements AutoCloseable {
  public static final String SESSION_TOKEN = "planted-session-token";

  private final Queue<HttpHandler> answers = new ConcurrentLinkedQueue<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final LoopbackServer server = new LoopbackServer(this::serve);
  private final SdkCalls calls = calls(server.url());
  private volatile HttpHandler last = HttpExchange::close;

  /** Grants everything, with the account's name as the key id. */
  public static SdkCalls calls(String url) {
    return new SdkCalls((_, call, _, _) -> {
      String account = call.account().isEmpty() ? "shop" : call.account();
      return new AwsGrant(
          account,
          call.region().isEmpty() ? "eu-west-1" : call.region(),
          Optional.of(URI.create(url)),
          AwsSessionCredentials.create(account, "secret", SESSION_TOKEN));
    });
  }

  public SdkCalls calls() {
    return calls;
  }

  public QueuedAws then(HttpHandler answer) {
    answers.add(answer);
    return this;
  }

  /** JSON may be written with single quotes. */
  public QueuedAws then(int status, String body) {
    return then(
        exchange -> LoopbackServer.answer(exchange, status, "text/plain", body.replace('\'', '"')));
  }

  public QueuedAws thenError(int status, String code, String message) {
    return then(status, "{'__type':'%s','message':'%s'}".formatted(code, message));
  }

  /** Of each request its path, its body, and in a second line its signature. */
  public List<String> asked() {
    return List.copyOf(asked);
  }

  private void serve(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    asked.add(
        exchange.getRequestURI()
            + " "
            + body
            + "\n"
            + exchange.getRequestHeaders().getFirst("Authorization"));
    exchange.getResponseHeaders().set("x-amzn-RequestId", "request-" + asked.size());
    HttpHandler next = answers.poll();
    if (next != null) {
      last = next;
    }
    last.handle(exchange);
  }

  @Override
  public void close() {
    calls.close();
    server.close();
  }
}
