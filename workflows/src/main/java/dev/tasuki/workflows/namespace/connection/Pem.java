package dev.tasuki.workflows.namespace.connection;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.encoders.DecoderException;

/**
 * Reads certificates and keys. Java reads keys only as PKCS#8, while cert-manager, Vault and Go's
 * tools write PKCS#1 or SEC 1. No exception carries a cause, which might quote a key.
 */
final class Pem {
  private Pem() {}

  /** At least one, in the order of the text. */
  static List<X509Certificate> certificates(String text, String where) {
    Text none = Text.of("temporal.no-certificate", where);
    List<X509Certificate> found = new ArrayList<>();
    try {
      for (Object block : blocks(text, none)) {
        if (block instanceof X509CertificateHolder certificate) {
          found.add(new JcaX509CertificateConverter().getCertificate(certificate));
        }
      }
    } catch (CertificateException malformed) {
      throw unusable(none);
    }
    if (found.isEmpty()) {
      throw unusable(none);
    }
    return found;
  }

  /** The first key of the text; absent if it is not that of the certificate. */
  static Optional<PrivateKey> keyOf(X509Certificate certificate, String text, String where) {
    Text none = Text.of("temporal.no-key", where);
    PrivateKeyInfo info =
        blocks(text, none).stream()
            .map(block -> block instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : block)
            .filter(PrivateKeyInfo.class::isInstance)
            .map(PrivateKeyInfo.class::cast)
            .findFirst()
            .orElseThrow(() -> unusable(none));
    String algorithm = certificate.getPublicKey().getAlgorithm();
    try {
      PrivateKey key =
          KeyFactory.getInstance(algorithm)
              .generatePrivate(new PKCS8EncodedKeySpec(info.getEncoded()));
      Signature signature =
          Signature.getInstance(
              switch (algorithm) {
                case "RSA" -> "SHA256withRSA";
                case "EC" -> "SHA256withECDSA";
                default -> algorithm;
              });
      signature.initSign(key);
      signature.update(certificate.getEncoded());
      byte[] signed = signature.sign();
      signature.initVerify(certificate.getPublicKey());
      signature.update(certificate.getEncoded());
      return signature.verify(signed) ? Optional.of(key) : Optional.empty();
    } catch (GeneralSecurityException | IOException ofAnotherAlgorithmOrSize) {
      return Optional.empty();
    }
  }

  private static List<Object> blocks(String text, Text malformed) {
    List<Object> blocks = new ArrayList<>();
    try (PEMParser parser = new PEMParser(new StringReader(text))) {
      for (Object block = parser.readObject(); block != null; block = parser.readObject()) {
        blocks.add(block);
      }
      return blocks;
    } catch (IOException | DecoderException | IllegalArgumentException e) {
      throw unusable(malformed);
    }
  }

  static RunbookException unusable(Text why) {
    return new RunbookException(RunbookError.KEY_UNUSABLE, why);
  }
}
