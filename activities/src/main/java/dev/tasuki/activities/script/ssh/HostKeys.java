package dev.tasuki.activities.script.ssh;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.apache.sshd.common.config.keys.PublicKeyEntry;

/** What a runner's known hosts say about one server. Each key is its type and its encoding. */
record HostKeys(
    SshEndpoint host, Path file, Set<String> listed, Set<String> authorities, Set<String> revoked) {

  /** Throws if the lines give no way to recognise the host. */
  static HostKeys find(List<KnownHostLine> lines, Path file, SshEndpoint host) {
    List<String> names = host.lookupNames();
    Set<String> listed = new TreeSet<>();
    Set<String> authorities = new TreeSet<>();
    for (String name : names) {
      List<KnownHostLine> own =
          lines.stream()
              .filter(line -> line.names(name) && names.stream().noneMatch(line::excludes))
              .toList();
      if (listed.isEmpty()) {
        listed.addAll(keys(own, ""));
      }
      authorities.addAll(keys(own, KnownHostLine.AUTHORITY));
    }
    if (listed.isEmpty() && authorities.isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_DENIED,
          Text.of("ssh.host-key.none", host.name(), file, names.getFirst()));
    }
    return new HostKeys(host, file, listed, authorities, keys(lines, KnownHostLine.REVOKED));
  }

  /** A malformed line is an error, since it may be meant to revoke a key. */
  static List<KnownHostLine> lines(Path file, String content) {
    List<String> texts = content.lines().map(String::strip).toList();
    List<KnownHostLine> lines = new ArrayList<>();
    for (int index = 0; index < texts.size(); index++) {
      String text = texts.get(index);
      if (text.isEmpty() || text.startsWith("#")) {
        continue;
      }
      Optional<KnownHostLine> line =
          KnownHostLine.parse(text).flatMap(HostKeys::withRevokedKeyDecoded);
      if (line.isEmpty()) {
        throw new RunbookException(
            RunbookError.CONFIGURATION_INVALID,
            Text.of("ssh.known-hosts.malformed", file, index + 1));
      }
      lines.add(line.get());
    }
    return lines;
  }

  /** To revoke a certificate is to revoke its key. */
  private static Optional<KnownHostLine> withRevokedKeyDecoded(KnownHostLine line) {
    return line.marker().equals(KnownHostLine.REVOKED)
        ? SshFiles.publicKey(line.key())
            .map(key ->
                new KnownHostLine(line.marker(), line.hosts(), PublicKeyEntry.toString(plain(key))))
        : Optional.of(line);
  }

  private static Set<String> keys(List<KnownHostLine> lines, String marker) {
    return lines.stream()
        .filter(line -> line.marker().equals(marker))
        .map(KnownHostLine::key)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Orders the algorithms, so that a server with several keys shows one that can be verified: first
   * the types of listed keys that are not revoked, and among equals certificates.
   */
  List<String> preferred(List<String> algorithms) {
    return algorithms.stream()
        .filter(algorithm -> !authorities.isEmpty() || !KeyUtils.isCertificateAlgorithm(algorithm))
        .sorted(
            Comparator.comparing(
                    (String algorithm) -> listedFor(algorithm).allMatch(revoked::contains))
                .thenComparing(algorithm -> !KeyUtils.isCertificateAlgorithm(algorithm))
                .thenComparing(algorithm -> listedFor(algorithm).findAny().isEmpty()))
        .toList();
  }

  private Stream<String> listedFor(String algorithm) {
    String type = KeyUtils.getCanonicalKeyType(algorithm.replace("-cert-v01@openssh.com", ""));
    return listed.stream().filter(key -> key.startsWith(type + " "));
  }

  /**
   * Why the key that the server has shown is not accepted; empty if it is.
   *
   * @param certificateFault what is wrong with the certificate itself, if the key is one
   */
  Optional<Text> refusal(PublicKey shown, Optional<Text> certificateFault) {
    String key = PublicKeyEntry.toString(plain(shown));
    String fingerprint =
        KeyUtils.getKeyType(plain(shown)) + " " + KeyUtils.getFingerPrint(plain(shown));
    Optional<String> authority =
        shown instanceof OpenSshCertificate certificate
            ? Optional.of(PublicKeyEntry.toString(certificate.getCaPubKey()))
            : Optional.empty();
    if (revoked.contains(key) || authority.filter(revoked::contains).isPresent()) {
      return Optional.of(Text.of("ssh.host-key.revoked", host.name(), fingerprint, file));
    }
    if (listed.contains(key)) {
      return Optional.empty();
    }
    if (authority.filter(authorities::contains).isPresent()) {
      return certificateFault.map(fault -> Text.of("ssh.host-key.certificate", host.name(), fault));
    }
    return Optional.of(
        listed.isEmpty()
            ? Text.of("ssh.host-key.uncertified", host.name(), fingerprint, file)
            : Text.of("ssh.host-key.changed", host.name(), fingerprint, file));
  }

  private static PublicKey plain(PublicKey key) {
    return key instanceof OpenSshCertificate certificate ? certificate.getCertPubKey() : key;
  }
}
