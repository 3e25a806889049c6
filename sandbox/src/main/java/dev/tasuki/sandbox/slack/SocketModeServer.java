package dev.tasuki.sandbox.slack;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.json.Json;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.java_websocket.WebSocket;
import org.java_websocket.handshake.ClientHandshake;
import org.java_websocket.server.WebSocketServer;

/** Slack's side of Socket Mode. It listens from the first {@code apps.connections.open} on. */
public final class SocketModeServer {
  private final String ticket = "/" + UUID.randomUUID();
  private final CompletableFuture<Integer> port = new CompletableFuture<>();
  private final Map<String, CompletableFuture<FakeSlack.Answer>> waiting =
      new ConcurrentHashMap<>();
  private final List<WebSocket> connections = new CopyOnWriteArrayList<>();
  private volatile Optional<String> origin = Optional.empty();
  private Optional<Listener> listener = Optional.empty();

  SocketModeServer() {}

  public boolean connected() {
    return connections.stream().anyMatch(WebSocket::isOpen);
  }

  /** Asks the app to connect anew, as Slack does every few hours, and sends no more on the old. */
  public void refresh() {
    List<WebSocket> old = List.copyOf(connections);
    connections.removeAll(old);
    old.forEach(socket ->
        socket.send(Json.write(Map.of("type", "disconnect", "reason", "refresh_requested"))));
  }

  /** From now on apps are told to connect at {@code wss://host:port}, which leads here. */
  public void reachedAt(String origin) {
    this.origin = Optional.of(origin);
  }

  String url() {
    String local = localUrl();
    return origin.map(elsewhere -> elsewhere + ticket).orElse(local);
  }

  /** Where it listens, with its ticket. */
  public synchronized String localUrl() {
    if (listener.isEmpty()) {
      listener = Optional.of(new Listener());
      listener.get().start();
    }
    return "ws://127.0.0.1:" + port.join() + ticket;
  }

  FakeSlack.Answer send(String type, Object payload, Duration patience) {
    String id = UUID.randomUUID().toString();
    CompletableFuture<FakeSlack.Answer> answer = new CompletableFuture<>();
    waiting.put(id, answer);
    connections.stream()
        .filter(WebSocket::isOpen)
        .findAny()
        .ifPresent(socket ->
            socket.send(
                Json.write(
                    Map.of(
                        "envelope_id",
                        id,
                        "type",
                        type,
                        "payload",
                        payload,
                        "accepts_response_payload",
                        true))));
    try {
      return answer
          .completeOnTimeout(
              new FakeSlack.Answer(0, "no acknowledgement"),
              patience.toMillis(),
              TimeUnit.MILLISECONDS)
          .join();
    } finally {
      waiting.keySet().remove(id);
    }
  }

  synchronized void stop() {
    try {
      if (listener.isPresent()) {
        listener.get().stop(1_000);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private final class Listener extends WebSocketServer {
    Listener() {
      super(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
    }

    @Override
    public void onStart() {
      port.complete(getPort());
    }

    @Override
    public void onOpen(WebSocket socket, ClientHandshake handshake) {
      if (handshake.getResourceDescriptor().equals(ticket)) {
        socket.send(Json.write(Map.of("type", "hello")));
        connections.add(socket);
      } else {
        socket.close();
      }
    }

    @Override
    public void onMessage(WebSocket socket, String text) {
      JsonNode ack = Json.read(text, JsonNode.class);
      Optional.ofNullable(waiting.get(ack.path("envelope_id").asText()))
          .ifPresent(
              answer -> answer.complete(new FakeSlack.Answer(200, ack.path("payload").toString())));
    }

    @Override
    public void onClose(WebSocket socket, int code, String reason, boolean remote) {
      connections.remove(socket);
    }

    @Override
    public void onError(WebSocket socket, Exception error) {
      port.completeExceptionally(error);
    }
  }
}
