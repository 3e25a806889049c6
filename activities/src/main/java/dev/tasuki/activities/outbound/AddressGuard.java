package dev.tasuki.activities.outbound;

import dev.tasuki.configuration.outbound.Hosts;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.SocketFactory;

/** Refuses the addresses that lead to the worker's own machine, or to its cloud credentials. */
public final class AddressGuard {
  /** Metadata services outside the link-local ranges: of Alibaba, Oracle, Azure, AWS and Google. */
  private static final List<String> METADATA_V4 = List.of("646464c8", "c00000c0", "a83f8110");

  private static final List<String> METADATA_PREFIXES_V6 = List.of("fd000ec2", "fd2000ce");

  /** IPv6 addresses that carry an IPv4 one next: compatible, mapped, NAT64 and 6to4. */
  private static final Pattern CARRIER =
      Pattern.compile("(?:0{24}|0{20}ffff|0064ff9b.{16}|2002)(.{8}).*");

  /** What the metadata services of AWS and Google are called on the proxy's machine. */
  private static final Pattern METADATA_NAME =
      Pattern.compile("instance-data(\\..+\\.internal)?|metadata(\\.google\\.internal|\\.goog)?");

  private static final Duration BEFORE_PROXY = Duration.ofSeconds(1);

  private final boolean allowLoopback;
  private final Resolver resolver;
  private final Outbound outbound;

  /** Finds the addresses of a name. */
  @FunctionalInterface
  public interface Resolver {
    List<InetAddress> resolve(String host) throws UnknownHostException;
  }

  public AddressGuard(boolean allowLoopback, Outbound outbound) {
    this(allowLoopback, host -> List.of(InetAddress.getAllByName(host)), outbound);
  }

  /** One where no proxy is named. */
  public AddressGuard(boolean allowLoopback, Resolver resolver) {
    this(allowLoopback, resolver, Outbound.UNSET);
  }

  public AddressGuard(boolean allowLoopback, Resolver resolver, Outbound outbound) {
    this.outbound = outbound;
    this.allowLoopback = allowLoopback;
    this.resolver = resolver;
  }

  /**
   * The addresses of a host, each checked. Connect to these: the name may lead elsewhere next time.
   *
   * @throws RunbookException with {@code ADDRESS_REFUSED} if any of them is refused
   */
  public List<InetAddress> resolve(String host) throws UnknownHostException {
    List<InetAddress> addresses = resolver.resolve(host);
    addresses.forEach(address -> check(host, address));
    return addresses;
  }

  /** Likewise, but gives up after a time: the machine's resolver may wait for half a minute. */
  public List<InetAddress> resolve(String host, Duration within) throws IOException {
    FutureTask<List<InetAddress>> lookup = new FutureTask<>(() -> resolve(host));
    Thread.ofPlatform().name("tasuki-resolver").daemon().start(lookup);
    try {
      return lookup.get(within.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      if (e.getCause() instanceof RuntimeException refused) {
        throw refused;
      }
      throw new UnknownHostException(host);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /**
   * Checks a host that a proxy will resolve: by what its text says, and by its addresses as far as
   * this machine finds them. Behind a proxy it often finds none, and then the proxy's rules decide.
   *
   * @throws RunbookException with {@code ADDRESS_REFUSED}
   */
  public void checkBeforeProxy(String host) throws IOException {
    Optional<InetAddress> literal = Hosts.literal(host);
    if (literal.isPresent()) {
      check(host, literal.get());
    } else if (Hosts.isLoopback(host)) {
      check(host, InetAddress.getLoopbackAddress());
    } else if (METADATA_NAME.matcher(Hosts.plain(host)).matches()) {
      throw new RunbookException(
          RunbookError.ADDRESS_REFUSED, Text.of("address.reserved", host, host));
    } else {
      try {
        var _ = resolve(host, BEFORE_PROXY);
      } catch (UnknownHostException knownToTheProxyOnly) {
        // Nothing more can be checked here.
      }
    }
  }

  /** The proxy and the authorities of the connections that it lets pass. */
  public Outbound outbound() {
    return outbound;
  }

  /** Throws as {@link #resolve} does. */
  public void check(String host, InetAddress address) {
    if (!address.isLoopbackAddress() && forbidden(address)) {
      throw new RunbookException(
          RunbookError.ADDRESS_REFUSED,
          Text.of("address.reserved", host, address.getHostAddress()));
    }
    if (address.isLoopbackAddress() && !allowLoopback) {
      throw new RunbookException(
          RunbookError.ADDRESS_REFUSED,
          Text.of("address.loopback", host, address.getHostAddress()));
    }
  }

  private static boolean forbidden(InetAddress address) {
    String hex = HexFormat.of().formatHex(address.getAddress());
    if (!(address instanceof Inet6Address)) {
      return forbiddenV4(hex);
    }
    Matcher carrier = CARRIER.matcher(hex);
    return address.isLinkLocalAddress()
        || address.isMulticastAddress()
        || METADATA_PREFIXES_V6.stream().anyMatch(hex::startsWith)
        || (carrier.matches() && forbiddenV4(carrier.group(1)));
  }

  /** 0/8, 127/8, 169.254/16, multicast and broadcast. */
  private static boolean forbiddenV4(String hex) {
    return hex.matches("(00|7f|a9fe|e|ffffffff).*") || METADATA_V4.contains(hex);
  }

  /** Sockets that check the address they connect to, for clients that resolve names themselves. */
  public SocketFactory sockets() {
    return new GuardedSockets(this);
  }
}
