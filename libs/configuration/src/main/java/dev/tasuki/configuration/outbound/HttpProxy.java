package dev.tasuki.configuration.outbound;

import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/** Where an HTTP proxy listens. */
public record HttpProxy(String host, int port) {
  private static final int USUAL_PORT = 80;
  private static final int LAST_PORT = 65_535;

  /** Of {@code http://host:port} or {@code host:port}. A login before the host is left out. */
  static Optional<HttpProxy> parse(String url) {
    String rest = url.strip().replaceFirst("(?i)^http://", "");
    if (rest.matches("(?s)\\w+://.*")) {
      return Optional.empty();
    }
    try {
      URI uri = new URI("http://" + rest.substring(rest.lastIndexOf('@') + 1));
      int port = uri.getPort() < 0 ? USUAL_PORT : uri.getPort();
      return uri.getHost() != null && port > 0 && port <= LAST_PORT && uri.getPath().matches("/?")
          ? Optional.of(new HttpProxy(uri.getHost(), port))
          : Optional.empty();
    } catch (URISyntaxException malformed) {
      return Optional.empty();
    }
  }

  /** Unresolved, so that each connection looks the name up anew. */
  public InetSocketAddress address() {
    return InetSocketAddress.createUnresolved(Hosts.plain(host), port);
  }

  @Override
  public String toString() {
    return "http://" + host + ":" + port;
  }
}
