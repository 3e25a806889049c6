package dev.tasuki.configuration.temporal;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How a connection to Temporal is secured.
 *
 * @param tls absent for plain text
 * @param apiKey is sent as a bearer token
 * @param headers by their names in lower case
 * @param profile the one that {@code tasuki.yml} names
 */
public record TemporalAccess(
    Optional<Tls> tls,
    Optional<ValueSource> apiKey,
    SortedMap<String, ValueSource> headers,
    Optional<String> profile) {
  /** Plain text, without credentials. */
  public static final TemporalAccess OPEN =
      new TemporalAccess(Optional.empty(), Optional.empty(), new TreeMap<>(), Optional.empty());

  public TemporalAccess {
    headers = Collections.unmodifiableSortedMap(new TreeMap<>(headers));
  }

  /**
   * All of it is PEM.
   *
   * @param authority the only ones that are trusted; absent: those of all outbound connections
   * @param serverName expected in the server's certificate; absent: the host of the address
   */
  public record Tls(
      Optional<ValueSource> authority,
      Optional<ClientCertificate> client,
      Optional<String> serverName) {}

  /** For mTLS. */
  public record ClientCertificate(ValueSource certificate, ValueSource key) {}
}
