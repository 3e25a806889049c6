package dev.tasuki.starter.slack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.slack.api.Slack;
import com.slack.api.socket_mode.SocketModeClient;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Socket Mode. Slack's client renews a connection that it once had; the first is tried here. */
final class SlackSocket implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SlackSocket.class);
  private static final long AGAIN_SECONDS = 20;

  private final Slack slack;
  private final Supplier<String> token;
  private final Function<JsonNode, String> answer;
  private final Executor threads;
  private final ScheduledExecutorService connecting =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
  private volatile Optional<SocketModeClient> client = Optional.empty();

  SlackSocket(
      Slack slack, Supplier<String> token, Function<JsonNode, String> answer, Executor threads) {
    this.slack = slack;
    this.token = token;
    this.answer = answer;
    this.threads = threads;
  }

  /** The starter comes up while Slack is away, but not without its token. */
  void begin() {
    var _ = token.get();
    var _ = connecting.scheduleWithFixedDelay(this::connect, 0, AGAIN_SECONDS, TimeUnit.SECONDS);
  }

  private void connect() {
    try {
      if (client.isPresent()) {
        client.get().setAppToken(token.get());
        return;
      }
      SocketModeClient made = slack.socketMode(token.get(), SocketModeClient.Backend.JavaWebSocket);
      client = Optional.of(made);
      made.addWebSocketMessageListener(text -> threads.execute(() -> take(made, text)));
      made.connect();
    } catch (IOException | RuntimeException e) {
      LOG.warn(
          "Socket Mode is not connected ({}); it is tried again, and tasuki doctor says why",
          CauseText.of(e));
    }
  }

  private void take(SocketModeClient from, String text) {
    try {
      JsonNode envelope = Json.read(text, JsonNode.class);
      if (envelope.has("envelope_id")) {
        ObjectNode ack =
            Json.mapper()
                .createObjectNode()
                .put("envelope_id", envelope.path("envelope_id").asText());
        String body = answer.apply(envelope.path("payload"));
        if (!body.isEmpty()) {
          ack.set("payload", Json.read(body, JsonNode.class));
        }
        from.sendSocketModeResponse(Json.write(ack));
      }
    } catch (RuntimeException e) {
      LOG.error("a request from Slack could not be acknowledged", e);
    }
  }

  @Override
  public void close() {
    connecting.close();
    try {
      if (client.isPresent()) {
        client.get().close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
