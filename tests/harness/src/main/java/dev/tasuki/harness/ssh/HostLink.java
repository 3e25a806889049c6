package dev.tasuki.harness.ssh;

import dev.tasuki.configuration.installation.Ports;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A port of 127.0.0.1 that leads to a host's SSH server. It counts <em>turns</em>: one begins
 * whenever the other side starts to send. A test can hold the traffic at any of them.
 */
public final class HostLink {
  private final int port = Ports.free();
  private final ServerSocketChannel listener;
  private final Set<SocketChannel> open = ConcurrentHashMap.newKeySet();
  private final AtomicInteger connections = new AtomicInteger();
  private int turns;
  private boolean clientSentLast;
  private int heldFrom = Integer.MAX_VALUE;

  HostLink(Path socket) {
    try {
      listener =
          ServerSocketChannel.open()
              .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.startVirtualThread(() -> serve(socket));
  }

  public int port() {
    return port;
  }

  /** {@code 127.0.0.1:PORT}. */
  public String address() {
    return "127.0.0.1:" + port;
  }

  /** How many connections it has accepted so far. */
  public int connections() {
    return connections.get();
  }

  public synchronized int turns() {
    return turns;
  }

  /** Delivers nothing more once so many further turns have begun; with 0, from now on. */
  public synchronized void holdAfter(int furtherTurns) {
    heldFrom = turns + furtherTurns;
  }

  public synchronized boolean isHolding() {
    return turns >= heldFrom;
  }

  /** Delivers what was held, even if its sender has died meanwhile. */
  public synchronized void release() {
    heldFrom = Integer.MAX_VALUE;
    notifyAll();
  }

  /** Ends the open connections, and drops what was held. New connections work. */
  public void cut() {
    open.forEach(this::end);
    release();
  }

  void close() {
    end(listener);
    cut();
  }

  private void serve(Path socket) {
    try {
      while (true) {
        SocketChannel client = listener.accept();
        connections.incrementAndGet();
        Thread.startVirtualThread(() -> join(client, socket));
      }
    } catch (IOException _) {
      // The listener was closed.
    }
  }

  private void join(SocketChannel client, Path socket) {
    try {
      client.setOption(StandardSocketOptions.TCP_NODELAY, true);
      SocketChannel server = SocketChannel.open(UnixDomainSocketAddress.of(socket));
      open.addAll(List.of(client, server));
      Thread.startVirtualThread(() -> copy(client, server, true));
      copy(server, client, false);
    } catch (IOException hostIsOff) {
      end(client);
    }
  }

  private void copy(SocketChannel from, SocketChannel to, boolean fromClient) {
    ByteBuffer bytes = ByteBuffer.allocate(64 * 1024);
    try {
      while (from.read(bytes.clear()) >= 0) {
        awaitTurn(fromClient);
        bytes.flip();
        while (bytes.hasRemaining()) {
          to.write(bytes);
        }
      }
    } catch (IOException | InterruptedException _) {
      // One side has hung up, and so does the other.
    } finally {
      end(to);
    }
  }

  private synchronized void awaitTurn(boolean fromClient) throws InterruptedException {
    if (fromClient != clientSentLast) {
      clientSentLast = fromClient;
      turns++;
    }
    while (isHolding()) {
      wait();
    }
  }

  private void end(Closeable channel) {
    open.remove(channel);
    try {
      channel.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
