package dev.tasuki.activities.probe;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.outbound.BoundedSockets;
import dev.tasuki.catalogue.probe.InspectTls.ChainCertificate;
import dev.tasuki.catalogue.probe.InspectTls.Input;
import dev.tasuki.catalogue.probe.InspectTls.Output;
import dev.tasuki.configuration.outbound.Authorities;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.message.ShortText;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;

/** Performs a TLS handshake and reports the server's certificates. */
public record InspectTlsHandler(ProbeHosts hosts, InstantSource clock)
    implements ReadingHandler<Input, Output> {
  private static final Duration WITHIN = Duration.ofSeconds(10);

  /** The tags of RFC 5280 for a DNS name and an IP address. */
  private static final Set<Object> HOST_NAMES = Set.of(2, 7);

  @Override
  public Output read(Input input, Attempt attempt) {
    ProbeHosts.Probed host = hosts.allowed(input.host(), input.port());
    String name = input.serverName().isEmpty() ? input.host() : input.serverName();
    ShownChain shown =
        new ShownChain(host.guard().outbound().trust(host.entry().certificateAuthority()));
    try {
      String protocol = handshake(host.sockets(WITHIN), name, shown);
      return output(shown.certificates(), shown.reasons(name, clock.instant()), protocol);
    } catch (IOException e) {
      Map<String, String> reasons = shown.reasons(name, clock.instant());
      return output(
          shown.certificates(),
          reasons.isEmpty() ? Map.of("no-handshake", ProbeText.error(e, "")) : reasons,
          "");
    }
  }

  private static String handshake(BoundedSockets sockets, String name, ShownChain shown)
      throws IOException {
    try (Socket plain = sockets.open();
        SSLSocket tls = Authorities.secure(plain, name, shown)) {
      return tls.getSession().getProtocol();
    } catch (IOException e) {
      throw sockets.left().isPositive() ? e : new SocketTimeoutException();
    }
  }

  private Output output(List<X509Certificate> shown, Map<String, String> reasons, String protocol) {
    String error = ProbeText.line(String.join("; ", reasons.values()));
    List<String> words = List.copyOf(reasons.keySet());
    if (shown.isEmpty()) {
      return new Output(
          false, Instant.EPOCH, "", "", List.of(), error, 0, words, List.of(), protocol);
    }
    List<ChainCertificate> chain =
        shown.stream().map(InspectTlsHandler::described).collect(AlterationLog.atMost(10));
    ChainCertificate own = chain.getFirst();
    String serial = shown.getFirst().getSerialNumber().toString(16);
    long days =
        Math.floorDiv(
            clock.instant().until(own.notAfter()).toSeconds(), Duration.ofDays(1).toSeconds());
    return new Output(
        reasons.isEmpty(),
        own.notAfter(),
        ShortText.of("0".repeat(serial.length() % 2) + serial, 64),
        own.issuer(),
        names(shown.getFirst()),
        error,
        days,
        words,
        chain,
        protocol);
  }

  private static ChainCertificate described(X509Certificate one) {
    return new ChainCertificate(
        ProbeText.line(one.getSubjectX500Principal().toString()),
        ProbeText.line(one.getIssuerX500Principal().toString()),
        one.getNotAfter().toInstant());
  }

  private static List<String> names(X509Certificate own) {
    try {
      return Stream.ofNullable(own.getSubjectAlternativeNames())
          .flatMap(Collection::stream)
          .filter(name -> HOST_NAMES.contains(name.getFirst()))
          .map(name -> ProbeText.line(String.valueOf(name.get(1))))
          .collect(AlterationLog.atMost(100));
    } catch (CertificateParsingException e) {
      // A client finds no name in it either.
      return List.of();
    }
  }
}
