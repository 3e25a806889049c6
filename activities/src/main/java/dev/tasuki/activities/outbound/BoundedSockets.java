package dev.tasuki.activities.outbound;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;

/**
 * Sockets for the clients of other protocols than HTTP. Each connects to an address that was
 * checked, whatever the client resolves, and is closed at a deadline or after too many bytes,
 * however slowly they come.
 */
public final class BoundedSockets extends SocketFactory {
  private static final ScopedValue<BoundedSockets> OF_DRIVER = ScopedValue.newInstance();
  private static final int MOST_BYTES = 2 << 20;

  private final InetSocketAddress address;
  private final long deadlineNanos;

  /** To the first address of the host. The time counts from now. */
  public BoundedSockets(AddressGuard guard, String host, int port, Duration within)
      throws IOException {
    this.deadlineNanos = System.nanoTime() + within.toNanos();
    // With the name as it was written, clients check certificates against it and look up no other.
    this.address =
        new InetSocketAddress(
            InetAddress.getByAddress(host, guard.resolve(host, within).getFirst().getAddress()),
            port);
  }

  /** For JDBC drivers, which take only the name of a class; works within {@link #connect} alone. */
  public BoundedSockets() {
    this.address = OF_DRIVER.get().address;
    this.deadlineNanos = OF_DRIVER.get().deadlineNanos;
  }

  public Connection connect(String url, Properties properties) throws SQLException {
    return ScopedValue.where(OF_DRIVER, this)
        .call(() -> DriverManager.getConnection(url, properties));
  }

  public InetSocketAddress address() {
    return address;
  }

  public Duration left() {
    return Duration.ofNanos(deadlineNanos - System.nanoTime());
  }

  /** A connected one. */
  public Socket open() throws IOException {
    Socket socket = createSocket();
    socket.connect(address);
    return socket;
  }

  @Override
  public Socket createSocket() {
    return new Limited();
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return open();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws IOException {
    return open();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return open();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws IOException {
    return open();
  }

  private final class Limited extends Socket {
    private long received;

    Limited() {
      super(Proxy.NO_PROXY);
    }

    @Override
    public void connect(SocketAddress resolvedByTheClient, int timeout) throws IOException {
      super.connect(address, Math.clamp(left().toMillis(), 1, Integer.MAX_VALUE));
      CompletableFuture.delayedExecutor(
              left().toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread)
          .execute(this::expire);
    }

    private void expire() {
      try {
        close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public InputStream getInputStream() throws IOException {
      return new FilterInputStream(super.getInputStream()) {
        @Override
        public int read(byte[] into, int from, int length) throws IOException {
          int count = super.read(into, from, length);
          received += count;
          if (received > MOST_BYTES) {
            close();
            throw new IOException("the answer is larger than 2 MiB");
          }
          return count;
        }
      };
    }
  }
}
