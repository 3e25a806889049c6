package dev.tasuki.configuration.outbound;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Optional;

/** What the text of a host says by itself. Nothing here asks DNS. */
public final class Hosts {
  private Hosts() {}

  /** In lower case, without the brackets of IPv6 and without a final dot. */
  public static String plain(String host) {
    return host.toLowerCase(Locale.ROOT).replaceAll("^\\[|]$|\\.$", "");
  }

  /** The address that it spells, read as C programs do: {@code 0x7f.1} is 127.0.0.1. */
  public static Optional<InetAddress> literal(String host) {
    String plain = plain(host);
    try {
      return Optional.of(
          plain.contains(":") ? InetAddress.ofLiteral(plain) : Inet4Address.ofPosixLiteral(plain));
    } catch (IllegalArgumentException aName) {
      return Optional.empty();
    }
  }

  /** Whether it means the machine of whoever connects to it. */
  public static boolean isLoopback(String host) {
    return plain(host).matches("(.+\\.)?localhost")
        || literal(host).filter(at -> at.isLoopbackAddress() || at.isAnyLocalAddress()).isPresent();
  }

  /** Link-local addresses, and those that AWS has for credentials over IPv6. */
  static boolean isOnThisLink(String host) {
    return literal(host)
        .filter(at -> at.isLinkLocalAddress() || at.getHostAddress().startsWith("fd00:ec2:"))
        .isPresent();
  }
}
