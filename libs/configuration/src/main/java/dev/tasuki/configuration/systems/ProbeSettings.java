package dev.tasuki.configuration.systems;

import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.values.type.AddressRange;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where probes may go.
 *
 * @param allow the first entry that has host and port counts
 * @param resolvers DNS servers by name; {@code default} replaces those of the worker's machine
 */
public record ProbeSettings(
    List<AllowedHosts> allow, SortedMap<String, List<InetSocketAddress>> resolvers) {
  public static final ProbeSettings NONE = new ProbeSettings(List.of(), new TreeMap<>());

  public ProbeSettings {
    allow = List.copyOf(allow);
    resolvers = SortedMaps.copyOf(resolvers);
  }

  /** How the connection to a database is protected. */
  public enum DatabaseTls {
    VERIFY,
    ENCRYPT,
    NONE
  }

  /**
   * Hosts that may be probed, and how.
   *
   * @param hosts names, {@code *.domain}, and IPv4 addresses or networks
   * @param ports empty for any
   * @param certificateAuthority PEM file of those that are trusted in place of Java's
   * @param secrets the references that may be sent there
   * @param account whose Secrets Manager is read; empty for that of the step's target
   * @param probeTable to which {@code sql.probe} may try to write
   */
  public record AllowedHosts(
      List<String> hosts,
      List<Integer> ports,
      Optional<Path> certificateAuthority,
      List<String> secrets,
      String account,
      DatabaseTls databaseTls,
      Optional<String> probeTable) {
    private static final String OCTET = "(?:25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])";
    static final String IPV4 = OCTET + "(?:\\." + OCTET + "){3}";

    public AllowedHosts {
      hosts = List.copyOf(hosts);
      ports = List.copyOf(ports);
      secrets = List.copyOf(secrets);
    }

    /** Decided by the host as it is written: a network allows addresses, not names. */
    public boolean has(String host, int port) {
      String name = host.toLowerCase(Locale.ROOT);
      return (ports.isEmpty() || ports.contains(port))
          && hosts.stream().anyMatch(pattern -> fits(pattern, name));
    }

    private static boolean fits(String pattern, String host) {
      if (!pattern.contains("/")) {
        return pattern.startsWith("*.")
            ? host.endsWith(pattern.substring(1))
            : host.equals(pattern);
      }
      return host.matches(IPV4) && AddressRange.of(pattern).holds(InetAddress.ofLiteral(host));
    }
  }
}
