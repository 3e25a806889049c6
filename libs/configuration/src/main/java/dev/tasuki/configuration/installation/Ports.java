package dev.tasuki.configuration.installation;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Reserves loopback TCP ports for child processes until this JVM exits. A port stays reserved while
 * nothing listens on it, so a killed server can restart on it. The reservation is made by binding
 * the UDP port of the same number, which none of our servers uses.
 */
public final class Ports {
  /**
   * Below the ephemeral port range, where an outgoing connection could take a free port at once.
   */
  private static final int LOWEST = 20_000;

  private static final int COUNT = 12_000;

  private static final List<DatagramSocket> MARKS = new ArrayList<>();

  private Ports() {}

  /**
   * A port that nothing listens on and that no other JVM has taken.
   *
   * @throws RunbookException with {@link RunbookError#PORT_TAKEN} when there is none
   */
  public static int free() {
    int first = ThreadLocalRandom.current().nextInt(COUNT);
    for (int tried = 0; tried < COUNT; tried++) {
      int port = LOWEST + (first + tried) % COUNT;
      if (take(port)) {
        return port;
      }
    }
    throw new RunbookException(
        RunbookError.PORT_TAKEN, Text.of("port.none", LOWEST, LOWEST + COUNT - 1));
  }

  /** The wished port if it is free, otherwise another. */
  public static int freeOr(int wished) {
    return take(wished) ? wished : free();
  }

  private static synchronized boolean take(int port) {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    DatagramSocket mark;
    try {
      mark = new DatagramSocket(new InetSocketAddress(loopback, port));
    } catch (SocketException taken) {
      return false;
    }
    // It must not listen: a process that another thread is starting would hold the port for a
    // moment.
    try (Socket socket = new Socket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(loopback, port));
      MARKS.add(mark);
      return true;
    } catch (IOException used) {
      mark.close();
      return false;
    }
  }
}
