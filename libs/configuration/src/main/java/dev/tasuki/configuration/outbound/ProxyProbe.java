package dev.tasuki.configuration.outbound;

import dev.tasuki.values.problem.ProxyRefusal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Finds out whether the proxy accepts the login, by asking it for a tunnel and sending nothing
 * through it. Only the answer to {@code CONNECT} is certain to be the proxy's own.
 */
final class ProxyProbe {
  private static final int TIMEOUT_MILLIS = 3_000;
  private static final String STATUS_LINE = "HTTP/1.1 200";

  /** A proxy cannot forward this, so it answers at once, usually with an error. */
  private static final String WITHOUT_DESTINATION = "OPTIONS * HTTP/1.0\r\nMax-Forwards: 0\r\n\r\n";

  private ProxyProbe() {}

  /**
   * Empty unless the proxy is unreachable, silent or refuses the login, which affects every
   * destination.
   */
  static Optional<ProxyRefusal> refusal(
      HttpProxy proxy, String destination, Optional<String> login) {
    return refusal(proxy, destination, login, TIMEOUT_MILLIS);
  }

  static Optional<ProxyRefusal> refusal(
      HttpProxy proxy, String destination, Optional<String> login, int millis) {
    String connect =
        "CONNECT %s HTTP/1.1\r\nHost: %s\r\n%s\r\n"
            .formatted(
                destination,
                destination,
                login.map(value -> "Proxy-Authorization: " + value + "\r\n").orElse(""));
    try {
      Optional<Integer> status = status(proxy, connect, millis);
      // A working proxy may be waiting for the destination.
      if (status.isEmpty() && status(proxy, WITHOUT_DESTINATION, millis).isEmpty()) {
        return Optional.of(ProxyRefusal.silent());
      }
      return status.filter(ProxyRefusal::refusesLogin).map(ProxyRefusal::new);
    } catch (IOException e) {
      return Optional.of(ProxyRefusal.unreachable(e));
    }
  }

  /** Empty if no HTTP response comes in time. */
  private static Optional<Integer> status(HttpProxy proxy, String request, int millis)
      throws IOException {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(
          new InetSocketAddress(Hosts.plain(proxy.host()), proxy.port()), TIMEOUT_MILLIS);
      socket.setSoTimeout(millis);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
      return status(socket);
    }
  }

  private static Optional<Integer> status(Socket socket) throws IOException {
    try {
      String line =
          new String(
              socket.getInputStream().readNBytes(STATUS_LINE.length()),
              StandardCharsets.ISO_8859_1);
      return line.matches("HTTP/1\\.\\d \\d{3}")
          ? Optional.of(Integer.valueOf(line.substring(line.indexOf(' ') + 1)))
          : Optional.empty();
    } catch (SocketTimeoutException silent) {
      return Optional.empty();
    }
  }
}
