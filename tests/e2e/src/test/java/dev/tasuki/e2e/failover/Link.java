package dev.tasuki.e2e.failover;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The way from one region to a port of the other. Nothing passes while it is cut. */
final class Link implements AutoCloseable {
  private final ServerSocket listening;
  private final int target;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private boolean cut;

  Link(int target) throws IOException {
    this.target = target;
    this.listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Thread.startVirtualThread(this::accept);
  }

  String address() {
    return "127.0.0.1:" + listening.getLocalPort();
  }

  synchronized void cut() {
    cut = true;
    open.forEach(this::close);
  }

  synchronized void restore() {
    cut = false;
  }

  private void accept() {
    while (!listening.isClosed()) {
      try {
        connect(listening.accept());
      } catch (IOException e) {
        System.out.println("The link takes no connection: " + e);
      }
    }
  }

  private synchronized void connect(Socket from) {
    if (cut) {
      close(from);
      return;
    }
    try {
      Socket to = new Socket(InetAddress.getLoopbackAddress(), target);
      open.addAll(Set.of(from, to));
      Thread.startVirtualThread(() -> copy(from, to));
      Thread.startVirtualThread(() -> copy(to, from));
    } catch (IOException refused) {
      close(from);
    }
  }

  private void copy(Socket from, Socket to) {
    try {
      to.setTcpNoDelay(true);
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException ended) {
      close(from);
    } finally {
      close(to);
    }
  }

  private void close(Socket socket) {
    open.remove(socket);
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    cut();
    listening.close();
  }
}
