package dev.tasuki.starter.slack;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.tasuki.configuration.outbound.Outbound;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The test is Slack's end of each WebSocket, so it decides when an attempt fails. */
final class SlackSocketTest {
  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  @AutoClose private final ServerSocket sockets = new ServerSocket(0, 50, HERE);
  private final HttpServer api = HttpServer.create(new InetSocketAddress(HERE, 0), 0);
  @AutoClose private final SlackCalls calls;
  private final SlackSocket socket;
  private final Semaphore asked = new Semaphore(0);
  private volatile boolean standsBy;

  SlackSocketTest() throws IOException {
    byte[] opened =
        "{\"ok\":true,\"url\":\"ws://127.0.0.1:%d/link?ticket=t0p\"}"
            .formatted(sockets.getLocalPort())
            .getBytes(US_ASCII);
    api.createContext(
        "/apps.connections.open",
        exchange -> {
          exchange.sendResponseHeaders(200, opened.length);
          exchange.getResponseBody().write(opened);
          exchange.close();
        });
    api.start();
    calls =
        new SlackCalls(
            "http://127.0.0.1:" + api.getAddress().getPort() + "/", () -> "xoxb-a", Outbound.UNSET);
    socket =
        new SlackSocket(
            calls, Outbound.UNSET, () -> "xapp-a", _ -> "", Runnable::run, Duration.ofMillis(20));
    socket.begin(() -> {
      asked.release();
      return standsBy;
    });
  }

  @AfterEach
  void stop() {
    socket.close();
    api.stop(0);
  }

  /** Reads the handshake; its key. */
  private static String key(Socket client) throws IOException {
    return new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII))
        .lines()
        .takeWhile(line -> !line.isEmpty())
        .filter(line -> line.startsWith("Sec-WebSocket-Key: "))
        .map(line -> line.substring(line.indexOf(' ') + 1))
        .toList()
        .getFirst();
  }

  private void refuse(int times) throws IOException {
    for (int attempt = 0; attempt < times; attempt++) {
      try (Socket client = sockets.accept()) {
        var _ = key(client);
        client
            .getOutputStream()
            .write("HTTP/1.1 403 No\r\nContent-Length: 0\r\n\r\n".getBytes(US_ASCII));
      }
    }
  }

  /** Greets, and returns at the first ping, which it leaves unanswered. */
  private static void greet(Socket client) throws IOException, NoSuchAlgorithmException {
    upgrade(client);
    assertThat(client.getInputStream().read()).as("a ping").isEqualTo(0x89);
  }

  private static void upgrade(Socket client) throws IOException, NoSuchAlgorithmException {
    byte[] proof =
        MessageDigest.getInstance("SHA-1")
            .digest((key(client) + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(US_ASCII));
    OutputStream out = client.getOutputStream();
    out.write(
        "HTTP/1.1 101 Go\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: %s\r\n\r\n"
            .formatted(Base64.getEncoder().encodeToString(proof))
            .getBytes(US_ASCII));
    byte[] hello = "{\"type\":\"hello\"}".getBytes(US_ASCII);
    out.write(new byte[] {(byte) 0x81, (byte) hello.length});
    out.write(hello);
  }

  private static Set<Thread> threads() {
    return Thread.getAllStackTraces().keySet().stream().collect(Collectors.toUnmodifiableSet());
  }

  @Test
  void aRefusedWebSocketIsReportedWithoutItsTicketAndRetriedWithoutNewThreads() throws IOException {
    refuse(3);
    Set<Thread> before = threads();
    refuse(30);
    assertThat(socket.problem().orElseThrow().line())
        .startsWith("slack.socket: Socket Mode is not connected (HTTP 403)")
        .doesNotContain("t0p");
    assertThat(threads()).filteredOn(thread -> !before.contains(thread)).hasSizeLessThan(15);
  }

  @Test
  void aConnectionThatFallsSilentIsReportedAndReplaced() throws Exception {
    try (Socket silent = sockets.accept()) {
      greet(silent);
      try (Socket next = sockets.accept()) {
        assertThat(socket.problem()).isPresent();
        greet(next);
      }
    }
  }

  @Test
  void aStandbyGivesItsConnectionUpAndReportsNoProblem() throws Exception {
    try (Socket active = sockets.accept()) {
      standsBy = true;
      upgrade(active);
      var _ = active.getInputStream().readAllBytes();
    }
    var _ = asked.drainPermits();
    asked.acquire(2);
    assertThat(socket.problem()).isEmpty();

    standsBy = false;
    try (Socket again = sockets.accept()) {
      greet(again);
    }
  }
}
