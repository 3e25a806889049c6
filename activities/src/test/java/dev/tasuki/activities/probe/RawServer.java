package dev.tasuki.activities.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.configuration.installation.Ports;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ServerSocketFactory;

/** Says the same to every connection, and then listens until the client leaves. */
public final class RawServer implements AutoCloseable {
  private final ServerSocket server;
  private final AtomicInteger connections = new AtomicInteger();

  public RawServer(String says) throws IOException {
    this(ServerSocketFactory.getDefault(), says);
  }

  RawServer(ServerSocketFactory sockets, String says) throws IOException {
    server = sockets.createServerSocket(0, 10, InetAddress.getLoopbackAddress());
    Thread.startVirtualThread(() -> {
      while (!server.isClosed()) {
        try (Socket socket = server.accept()) {
          connections.incrementAndGet();
          socket.getOutputStream().write(says.getBytes(UTF_8));
          socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
          // The client broke off, or the server was closed.
        }
      }
    });
  }

  /** The port of a server that has just stopped. */
  public static int away() {
    return Ports.free();
  }

  public int port() {
    return server.getLocalPort();
  }

  int connections() {
    return connections.get();
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
