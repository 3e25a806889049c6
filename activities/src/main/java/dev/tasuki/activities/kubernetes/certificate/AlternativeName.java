package dev.tasuki.activities.kubernetes.certificate;

import java.net.InetAddress;

/**
 * A subject alternative name.
 *
 * @param value the literal value; IP addresses in Java's format, {@code fd00:0:0:0:0:0:0:1}; for
 *     {@code OTHER}, the type followed by text or hex
 */
public record AlternativeName(Kind kind, String value) {
  public enum Kind {
    DNS("DNS"),
    IP("IP"),
    URI("URI"),
    EMAIL("email"),
    OTHER("other");

    private final String word;

    Kind(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }
  }

  /** Whether it is the one that is written so; IP addresses may be written in any way. */
  public boolean isWritten(String name) {
    return name.equals(value) || (kind == Kind.IP && address(name).equals(value));
  }

  private static String address(String text) {
    try {
      return InetAddress.ofLiteral(text).getHostAddress();
    } catch (IllegalArgumentException e) {
      return "";
    }
  }
}
