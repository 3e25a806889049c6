package dev.tasuki.e2e.outbound;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.ssl.SSLContext;

/** Listens, and passes each connection on to a port of the loopback interface or a Unix socket. */
final class Pipes implements AutoCloseable {
  private final Queue<Closeable> listeners = new ConcurrentLinkedQueue<>();

  private record End(InputStream in, OutputStream out) {
    static End of(SocketChannel channel) {
      return new End(Channels.newInputStream(channel), Channels.newOutputStream(channel));
    }
  }

  @FunctionalInterface
  private interface Door {
    End next() throws IOException;
  }

  static SocketAddress port(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  void pass(SocketAddress from, SocketAddress to) throws IOException {
    ServerSocketChannel listener =
        from instanceof UnixDomainSocketAddress
            ? ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            : ServerSocketChannel.open();
    listeners.add(listener.bind(from));
    serve(() -> End.of(listener.accept()), to);
  }

  /** Puts TLS before a port; the new port. */
  int withTls(SSLContext tls, int to) throws IOException {
    ServerSocket listener =
        tls.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress());
    listeners.add(listener);
    serve(
        () -> {
          Socket client = listener.accept();
          return new End(client.getInputStream(), client.getOutputStream());
        },
        port(to));
    return listener.getLocalPort();
  }

  private static void serve(Door door, SocketAddress to) {
    Thread.startVirtualThread(() -> {
      try {
        while (true) {
          End client = door.next();
          Thread.startVirtualThread(() -> join(client, to));
        }
      } catch (IOException _) {
        // The listener was closed.
      }
    });
  }

  private static void join(End client, SocketAddress to) {
    try (OutputStream _ = client.out()) {
      End server = End.of(SocketChannel.open(to));
      Thread.startVirtualThread(() -> copy(client, server));
      copy(server, client);
    } catch (IOException _) {
      // Nobody listens there, which the client sees as a closed connection.
    }
  }

  private static void copy(End from, End to) {
    try (OutputStream out = to.out()) {
      from.in().transferTo(out);
    } catch (IOException _) {
      // One of the two has hung up, and so does the other.
    }
  }

  @Override
  public void close() throws IOException {
    for (Closeable listener : listeners) {
      listener.close();
    }
  }
}
