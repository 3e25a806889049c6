package dev.tasuki.activities.script.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.configuration.runner.SshRunner;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.sshd.common.config.keys.FilePasswordProvider;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.apache.sshd.common.util.security.SecurityUtils;

/** The present content of a login's key, passphrase and certificate. */
record LoginKey(
    SshRunner.Login login, String key, Optional<String> passphrase, Optional<String> certificate) {

  static LoginKey read(SshRunner.Login login, Function<SecretReference, String> secrets) {
    return new LoginKey(
        login,
        secrets.apply(login.key()),
        login.passphrase().map(secrets),
        login.certificate().map(SshFiles::read));
  }

  /** The key to log in with. Its public part is the certificate, if there is one. */
  KeyPair certified(KeyPair pair) {
    if (certificate.isEmpty()) {
      return pair;
    }
    Path file = login.certificate().orElseThrow();
    if (!(SshFiles.publicKey(certificate.get()).orElse(null) instanceof OpenSshCertificate signed)
        || signed.getType() != OpenSshCertificate.Type.USER
        || !KeyUtils.compareKeys(signed.getCertPubKey(), pair.getPublic())) {
      throw invalid(Text.of("ssh.login.wrong-certificate", file, login.key().text()));
    }
    Optional<Text> outOfDate = SshFiles.outOfDate(signed);
    if (outOfDate.isPresent()) {
      throw invalid(Text.of("ssh.login.old-certificate", file, outOfDate.get()));
    }
    return new KeyPair(signed, pair.getPrivate());
  }

  KeyPair decode() {
    AtomicBoolean encrypted = new AtomicBoolean();
    FilePasswordProvider password =
        (_, _, _) -> {
          encrypted.set(true);
          return passphrase.orElse("");
        };
    Iterable<KeyPair> pairs;
    try {
      pairs =
          SecurityUtils.loadKeyPairIdentities(
              null, () -> "key", new ByteArrayInputStream(key.getBytes(UTF_8)), password);
    } catch (IOException | GeneralSecurityException | RuntimeException mayQuoteTheKey) {
      throw undecodable(encrypted.get());
    }
    if (pairs == null || !pairs.iterator().hasNext()) {
      throw undecodable(encrypted.get());
    }
    return pairs.iterator().next();
  }

  private RunbookException undecodable(boolean encrypted) {
    String name = login.key().text();
    if (!encrypted) {
      return invalid(Text.of("ssh.login.no-key", name));
    }
    return invalid(
        passphrase.isPresent()
            ? Text.of("ssh.login.wrong-passphrase", name)
            : Text.of("ssh.login.no-passphrase", name));
  }

  private static RunbookException invalid(Text text) {
    return new RunbookException(RunbookError.CONFIGURATION_INVALID, text);
  }

  @Override
  public String toString() {
    return login.toString();
  }
}
