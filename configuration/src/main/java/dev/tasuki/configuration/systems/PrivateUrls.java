package dev.tasuki.configuration.systems;

import java.net.URI;
import java.util.Set;

/** The addresses that keys and tokens may travel to and from. */
public final class PrivateUrls {
  private static final Set<String> THIS_MACHINE = Set.of("localhost", "127.0.0.1", "[::1]");

  private PrivateUrls() {}

  /** Whether it is https, or http on this machine. */
  public static boolean isPrivate(URI url) {
    return url.getHost() != null
        && ("https".equals(url.getScheme())
            || ("http".equals(url.getScheme()) && THIS_MACHINE.contains(url.getHost())));
  }
}
