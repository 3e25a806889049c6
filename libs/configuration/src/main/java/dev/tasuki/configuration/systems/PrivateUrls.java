package dev.tasuki.configuration.systems;

import java.net.URI;
import java.util.Set;

/** Decides whether a URL is safe for transferring keys and tokens. */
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
