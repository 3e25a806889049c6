package dev.tasuki.configuration.outbound;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The section {@code outbound}, with {@code HTTPS_PROXY} and {@code NO_PROXY} for what it leaves
 * out.
 *
 * @param certificateAuthority a PEM file of authorities that are trusted besides Java's
 */
public record OutboundSettings(
    Proxying proxy,
    Optional<ProxyLogin> login,
    List<NoProxyEntry> noProxy,
    Optional<Path> certificateAuthority) {
  public static final OutboundSettings UNSET =
      new OutboundSettings(new Unset(), Optional.empty(), List.of(), Optional.empty());

  public OutboundSettings {
    noProxy = List.copyOf(noProxy);
    if (login.isPresent()) {
      // The JDK sends no Basic login for a tunnel unless this is set before its HTTP client is
      // first used. So it is set as soon as a login is read.
      System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
    }
  }

  /** What is said about a proxy. */
  public sealed interface Proxying {}

  /** Nothing: each library keeps its own default, such as Java's {@code https.proxyHost}. */
  public record Unset() implements Proxying {}

  /** {@code proxy: none}. */
  public record Direct() implements Proxying {}

  /**
   * A proxy.
   *
   * @param written whether {@code tasuki.yml} names it, and not a variable
   */
  public record Through(HttpProxy proxy, boolean written) implements Proxying {}

  /** A variable that names no HTTP proxy. Only a connection that would need it fails. */
  public record Unusable(String variable) implements Proxying {}
}
