package dev.tasuki.e2e.temporal;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** An HTTP proxy that demands a login, and opens tunnels to one port of this machine. */
final class ConnectProxy implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final AtomicInteger tunnels = new AtomicInteger();
  private final String login;
  private final int port;

  ConnectProxy(String login, int port) throws IOException {
    this.login = "Basic " + Base64.getEncoder().encodeToString(login.getBytes(US_ASCII)) + "\r\n";
    this.port = port;
    var _ =
        threads.submit(() -> {
          while (true) {
            Socket client = listener.accept();
            var _ = threads.submit(() -> serve(client));
          }
        });
  }

  String url() {
    return "http://127.0.0.1:" + listener.getLocalPort();
  }

  int tunnels() {
    return tunnels.get();
  }

  private long serve(Socket client) throws IOException {
    try (client) {
      StringBuilder head = new StringBuilder();
      while (head.indexOf("\r\n\r\n") < 0) {
        head.append((char) client.getInputStream().readNBytes(1)[0]);
      }
      if (head.indexOf("CONNECT 127.0.0.1:" + port + " ") != 0 || head.indexOf(login) < 0) {
        answer(client, "407 Proxy Authentication Required\r\nContent-Length: 0");
        return 0;
      }
      try (Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
        tunnels.incrementAndGet();
        answer(client, "200 Connection established");
        var _ = threads.submit(() -> server.getInputStream().transferTo(client.getOutputStream()));
        return client.getInputStream().transferTo(server.getOutputStream());
      }
    }
  }

  private static void answer(Socket client, String status) throws IOException {
    client.getOutputStream().write(("HTTP/1.1 " + status + "\r\n\r\n").getBytes(US_ASCII));
  }

  @Override
  public void close() throws IOException {
    listener.close();
    threads.shutdownNow();
  }
}
