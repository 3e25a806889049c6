package dev.tasuki.starter.slack;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.ProxyRefusal;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** One WebSocket of Socket Mode, from Slack's {@code hello} to its end. It owns no thread. */
public final class SocketConnection implements AutoCloseable {
  /** Of connecting, of the greeting, and of sending one message. */
  public static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final int MOST_UNANSWERED_PINGS = 2;

  private final BiConsumer<SocketConnection, JsonNode> envelopes;
  private final CompletableFuture<WebSocket> greeted = new CompletableFuture<>();
  private final CompletableFuture<Void> over = new CompletableFuture<>();
  private final AtomicInteger unansweredPings = new AtomicInteger();

  private SocketConnection(BiConsumer<SocketConnection, JsonNode> envelopes) {
    this.envelopes = envelopes;
  }

  /**
   * Connects, and waits for Slack's greeting.
   *
   * @param url from {@code apps.connections.open}; it holds a ticket, so it is never shown
   * @param envelopes gets each request of Slack, and must not block
   */
  public static SocketConnection open(
      HttpClient http, URI url, BiConsumer<SocketConnection, JsonNode> envelopes)
      throws IOException {
    SocketConnection connection = new SocketConnection(envelopes);
    CompletableFuture<WebSocket> opening =
        http.newWebSocketBuilder().connectTimeout(PATIENCE).buildAsync(url, connection.new Ear());
    try {
      await(opening);
      await(connection.greeted);
      return connection;
    } catch (IOException e) {
      var _ = opening.thenAccept(WebSocket::abort);
      throw e;
    }
  }

  private static void await(Future<WebSocket> step) throws IOException {
    try {
      var _ = step.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw e.getCause() instanceof WebSocketHandshakeException refused
          ? new NoUpgrade(refused.getResponse().statusCode())
          : new IOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /** Why {@link #open} failed, in a few words. */
  public static Text cause(IOException failure) {
    if (failure instanceof NoUpgrade refused) {
      return refused.status == ProxyRefusal.LOGIN_NEEDED
          ? CauseText.of(new ProxyRefusal(refused.status))
          : Text.literal("HTTP " + refused.status);
    }
    return CauseText.of(failure);
  }

  /** Done once it is closed, broken or silent, or Slack has asked for a new one. */
  CompletableFuture<Void> over() {
    return over;
  }

  /** Finds a connection that a proxy or firewall has dropped without a word. */
  void ping() {
    if (unansweredPings.getAndIncrement() >= MOST_UNANSWERED_PINGS) {
      abort();
      return;
    }
    // One that cannot be sent stays unanswered.
    var _ = greeted.join().sendPing(ByteBuffer.allocate(0));
  }

  /** The JDK sends one message at a time. */
  synchronized void send(String text) throws IOException {
    await(greeted.join().sendText(text, true));
  }

  private void abort() {
    greeted.join().abort();
    over.complete(null);
  }

  /** Tells Slack, which then sends no more requests here. */
  @Override
  public void close() {
    var _ =
        greeted
            .join()
            .sendClose(WebSocket.NORMAL_CLOSURE, "")
            .orTimeout(1, TimeUnit.SECONDS)
            .handle((_, _) -> this)
            .join();
    abort();
  }

  /** The handshake was answered with this status. */
  private static final class NoUpgrade extends IOException {
    private static final long serialVersionUID = 1L;

    private final int status;

    NoUpgrade(int status) {
      this.status = status;
    }
  }

  private final class Ear implements WebSocket.Listener {
    private final StringBuilder message = new StringBuilder();

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
      unansweredPings.set(0);
      message.append(part);
      if (last) {
        JsonNode said = Json.read(message.toString(), JsonNode.class);
        message.setLength(0);
        if (said.has("envelope_id")) {
          envelopes.accept(SocketConnection.this, said);
        } else if (said.path("type").asText().equals("hello")) {
          greeted.complete(socket);
        } else if (said.path("type").asText().equals("disconnect")) {
          end(new EOFException());
        }
      }
      socket.request(1);
      return null;
    }

    @Override
    public @Nullable CompletionStage<?> onPong(WebSocket socket, ByteBuffer data) {
      unansweredPings.set(0);
      socket.request(1);
      return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
      end(new EOFException());
      return null;
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
      end(error);
    }

    private void end(Throwable why) {
      greeted.completeExceptionally(why);
      over.complete(null);
    }
  }
}
