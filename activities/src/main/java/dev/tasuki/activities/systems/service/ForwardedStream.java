package dev.tasuki.activities.systems.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketHandshakeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * What a forwarded port sends back. Each WebSocket message starts with the number of its channel: 0
 * for data, and 1 for errors. The first message of each channel only repeats the port.
 */
final class ForwardedStream extends InputStream implements WebSocket.Listener {
  private sealed interface Event {}

  private record Data(ByteBuffer bytes, WebSocket socket) implements Event {}

  private record Failed(Throwable cause) implements Event {}

  private record Closed() implements Event {}

  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private final Set<Byte> channels = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<WebSocket> opened = new CompletableFuture<>();
  private final long end = System.nanoTime() + ServiceAnswers.TIMEOUT.toNanos();
  private ByteBuffer current = ByteBuffer.allocate(0);
  private boolean ended;

  private ForwardedStream() {}

  /** Sends the request, and returns the answer, which the caller closes. */
  static InputStream exchange(KubernetesClient client, URI forward, String request) {
    ForwardedStream answer = new ForwardedStream();
    var _ =
        client
            .getHttpClient()
            .newWebSocketBuilder()
            .uri(forward)
            .subprotocol("v4.channel.k8s.io")
            .connectTimeout(ServiceAnswers.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
            .buildAsync(answer)
            .whenComplete((socket, failure) -> {
              if (failure == null) {
                socket.send(ByteBuffer.wrap(("\0" + request).getBytes(UTF_8)));
                answer.opened.complete(socket);
              } else {
                answer.events.add(new Failed(failure));
              }
            });
    return answer;
  }

  @Override
  public void onMessage(WebSocket socket, ByteBuffer message) {
    ByteBuffer bytes = ByteBuffer.allocate(message.remaining()).put(message).flip();
    if (!bytes.hasRemaining() || channels.add(bytes.get(0))) {
      socket.request();
    } else if (bytes.get() == 0) {
      events.add(new Data(bytes, socket));
    } else {
      Text said = Text.literal(ServiceAnswers.bounded(UTF_8.decode(bytes).toString()));
      events.add(new Failed(new RunbookException(RunbookError.TARGET_TRANSIENT, said)));
    }
  }

  @Override
  public void onClose(WebSocket socket, int code, String reason) {
    events.add(new Closed());
  }

  @Override
  public void onError(WebSocket socket, Throwable failure) {
    events.add(new Failed(failure));
  }

  @Override
  public int read() throws IOException {
    return hasMore() ? Byte.toUnsignedInt(current.get()) : -1;
  }

  @Override
  public int read(byte[] into, int offset, int most) throws IOException {
    if (most > 0 && !hasMore()) {
      return -1;
    }
    int count = Math.min(most, current.remaining());
    current.get(into, offset, count);
    return count;
  }

  private boolean hasMore() throws IOException {
    while (!ended && !current.hasRemaining()) {
      switch (next()) {
        case Data(ByteBuffer bytes, WebSocket socket) -> {
          current = bytes;
          socket.request();
        }
        case Failed(Throwable cause) -> throw explained(cause);
        case Closed _ -> ended = true;
      }
    }
    return !ended;
  }

  private Event next() throws IOException {
    try {
      Event event = events.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (event == null) {
        throw new SocketTimeoutException();
      }
      return event;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  private static RunbookException explained(Throwable failure) {
    for (Throwable cause : Throwables.getCausalChain(failure)) {
      if (cause instanceof WebSocketHandshakeException refused) {
        int status = refused.getResponse().code();
        return ServiceAnswers.isDenial(status)
            ? new RunbookException(
                RunbookError.TARGET_DENIED, Text.of("service-route.forward.denied"))
            : new RunbookException(RunbookError.TARGET_TRANSIENT, Text.literal("HTTP " + status));
      }
    }
    return new RunbookException(
        RunbookError.TARGET_TRANSIENT, ServiceAnswers.reason(failure), failure);
  }

  @Override
  public void close() {
    var _ = opened.thenAccept(socket -> socket.sendClose(1000, ""));
  }
}
