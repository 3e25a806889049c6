package dev.tasuki.starter.slack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.HealthMetric;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps Socket Mode connected, with one thread and one client however often it has to try. Slack's
 * own client cannot log in at a proxy, and does not say whether it is connected.
 */
final class SlackSocket implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SlackSocket.class);

  /** Between two pings, and between two attempts to connect. */
  private static final Duration BEAT = Duration.ofSeconds(10);

  private final SlackCalls calls;
  private final HttpClient http;
  private final Supplier<String> token;
  private final Function<JsonNode, String> answer;
  private final Executor threads;
  private final Duration beat;
  private final Thread keeper = Thread.ofVirtual().name("slack-socket").unstarted(this::keep);
  private volatile Optional<String> down = Optional.of(Text.of("socket.connecting").english());

  /** Slack spreads requests over all connections, so a standby must have none. */
  private BooleanSupplier standsBy = () -> false;

  SlackSocket(
      SlackCalls calls,
      Outbound outbound,
      Supplier<String> token,
      Function<JsonNode, String> answer,
      Executor threads) {
    this(calls, outbound, token, answer, threads, BEAT);
  }

  SlackSocket(
      SlackCalls calls,
      Outbound outbound,
      Supplier<String> token,
      Function<JsonNode, String> answer,
      Executor threads,
      Duration beat) {
    this.calls = calls;
    this.http = outbound.http(SocketConnection.PATIENCE);
    this.token = token;
    this.answer = answer;
    this.threads = threads;
    this.beat = beat;
  }

  /** The starter comes up while Slack is away, but not without its token. */
  void begin(BooleanSupplier standsBy) {
    this.standsBy = standsBy;
    var _ = token.get();
    keeper.start();
  }

  /** Absent while it is connected, or stands by. */
  Optional<Diagnosis> problem() {
    return down.map(why ->
        Diagnosis.degraded(
            HealthMetric.SLACK_SOCKET,
            Text.of("socket.down", why).english(),
            Text.of("socket.down.fix", beat.toSeconds()).english()));
  }

  private void keep() {
    try {
      while (true) {
        Optional<SocketConnection> connection = connect();
        if (connection.isPresent()) {
          watch(connection.get());
        }
        // Short after a connection that worked, yet no busy loop if Slack ends each at once.
        Thread.sleep(connection.isPresent() ? beat.dividedBy(20) : beat);
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }

  private Optional<SocketConnection> connect() {
    if (standsBy.getAsBoolean()) {
      down = Optional.empty();
      return Optional.empty();
    }
    try {
      String url = calls.call(m -> m.appsConnectionsOpen(r -> r.token(token.get()))).getUrl();
      SocketConnection connection =
          SocketConnection.open(
              http,
              URI.create(url),
              (from, envelope) -> threads.execute(() -> take(from, envelope)));
      LOG.info("Socket Mode is connected");
      down = Optional.empty();
      return Optional.of(connection);
    } catch (IOException e) {
      failed(SocketConnection.cause(e).english());
    } catch (SlackCalls.Failed | RunbookException e) {
      failed(String.valueOf(e.getMessage()));
    } catch (RuntimeException mayQuoteTheTicket) {
      failed(CauseText.of(mayQuoteTheTicket).english());
    }
    return Optional.empty();
  }

  private void failed(String why) {
    boolean news = !down.equals(Optional.of(why));
    down = Optional.of(why);
    if (news && !Thread.currentThread().isInterrupted()) {
      problem().ifPresent(problem -> LOG.warn("{}", problem.line()));
    }
  }

  /** Returns when a new connection is needed. */
  private void watch(SocketConnection connection) throws InterruptedException {
    try {
      while (!endsWithinABeat(connection) && !standsBy.getAsBoolean()) {
        connection.ping();
      }
    } catch (InterruptedException e) {
      connection.close();
      throw e;
    }
    down = Optional.of(Text.of("socket.connecting").english());
    // Slack announces the end of a connection, and until then takes answers on it.
    CompletableFuture.delayedExecutor(beat.toMillis(), TimeUnit.MILLISECONDS)
        .execute(connection::close);
  }

  private boolean endsWithinABeat(SocketConnection connection) throws InterruptedException {
    try {
      connection.over().get(beat.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException stillOpen) {
      return false;
    } catch (ExecutionException e) {
      throw new IllegalStateException("a connection ends without an exception", e);
    }
  }

  private void take(SocketConnection from, JsonNode envelope) {
    try {
      ObjectNode ack =
          Json.mapper()
              .createObjectNode()
              .put("envelope_id", envelope.path("envelope_id").asText());
      String body = answer.apply(envelope.path("payload"));
      if (!body.isEmpty()) {
        ack.set("payload", Json.read(body, JsonNode.class));
      }
      from.send(Json.write(ack));
    } catch (IOException | RuntimeException e) {
      LOG.error("a request from Slack could not be acknowledged", e);
    }
  }

  @Override
  public void close() {
    keeper.interrupt();
    try {
      var _ = keeper.isAlive() && keeper.join(SocketConnection.PATIENCE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    http.shutdownNow();
  }
}
