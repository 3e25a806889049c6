package dev.tasuki.values.type;

import com.google.common.net.InetAddresses;
import java.math.BigInteger;
import java.net.InetAddress;

/** The IP addresses that begin with the same bits. No name is ever resolved. */
public record AddressRange(InetAddress first, int bits) {
  /** Reads a range that is known to be well formed, such as {@code 10.0.0.0/8}. */
  public static AddressRange of(String cidr) {
    int slash = cidr.indexOf('/');
    return new AddressRange(
        InetAddress.ofLiteral(cidr.substring(0, slash)),
        Integer.parseInt(cidr.substring(slash + 1)));
  }

  /** How many bits an address has. */
  public static int width(InetAddress address) {
    return address.getAddress().length * Byte.SIZE;
  }

  public boolean holds(InetAddress address) {
    return width(address) == width(first) && prefix(address).equals(prefix(first));
  }

  private BigInteger prefix(InetAddress address) {
    return InetAddresses.toBigInteger(address).shiftRight(width(address) - bits);
  }
}
