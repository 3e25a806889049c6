package dev.tasuki.activities.script.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.PublicKeyEntryResolver;

/** Reads OpenSSH's public files: known hosts and certificates. */
final class SshFiles {
  private SshFiles() {}

  static String read(Path file) {
    try {
      // Comments may have any encoding.
      return new String(Files.readAllBytes(file), UTF_8);
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.CONFIGURATION_INVALID,
          Text.of("ssh.file.unreadable", file, CauseText.ofFile(e)),
          e);
    }
  }

  /** Decodes a public key or a certificate; empty if the text is neither. */
  static Optional<PublicKey> publicKey(String text) {
    try {
      PublicKeyEntry entry = PublicKeyEntry.parsePublicKeyEntry(text.strip());
      return entry == null
          ? Optional.empty()
          : Optional.of(entry.resolvePublicKey(null, Map.of(), PublicKeyEntryResolver.FAILING));
    } catch (IOException | GeneralSecurityException | RuntimeException malformed) {
      return Optional.empty();
    }
  }

  /** Says when a certificate is valid, if it is not valid now. */
  static Optional<Text> outOfDate(OpenSshCertificate certificate) {
    if (OpenSshCertificate.isValidNow(certificate)) {
      return Optional.empty();
    }
    Instant from = instant(certificate.getValidAfter());
    return Optional.of(
        from.isAfter(Instant.now())
            ? Text.of("ssh.certificate.early", from.toString())
            : Text.of("ssh.certificate.expired", instant(certificate.getValidBefore()).toString()));
  }

  private static Instant instant(long unsignedSeconds) {
    return Long.compareUnsigned(unsignedSeconds, Instant.MAX.getEpochSecond()) > 0
        ? Instant.MAX
        : Instant.ofEpochSecond(unsignedSeconds);
  }
}
