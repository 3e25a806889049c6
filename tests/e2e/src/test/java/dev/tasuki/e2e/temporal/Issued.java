package dev.tasuki.e2e.temporal;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate of a private CA, with its key. */
record Issued(String name, KeyPair keys, X509Certificate certificate) {
  /** Not the address, so that every test needs {@code server-name}. */
  static final String SERVER = "temporal.example.com";

  private static final Duration DAY = Duration.ofDays(1);

  static Issued authority(String name) {
    return make(name, "EC", DAY, Optional.empty());
  }

  Issued issue(String other) {
    return issue(other, "EC", DAY);
  }

  Issued issue(String other, String algorithm, Duration left) {
    return make(other, algorithm, left, Optional.of(this));
  }

  private static Issued make(String name, String algorithm, Duration left, Optional<Issued> by) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
      generator.initialize(algorithm.equals("RSA") ? 2048 : 256);
      KeyPair keys = generator.generateKeyPair();
      Instant end = Instant.now().plus(left);
      var holder =
          new JcaX509v3CertificateBuilder(
                  new X500Name("CN=" + by.map(Issued::name).orElse(name)),
                  BigInteger.valueOf(System.nanoTime()).abs(),
                  Date.from(end.minus(Duration.ofDays(30))),
                  Date.from(end),
                  new X500Name("CN=" + name),
                  keys.getPublic())
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(by.isEmpty()))
              .addExtension(
                  Extension.subjectAlternativeName,
                  false,
                  new GeneralNames(new GeneralName(GeneralName.dNSName, name)))
              .build(
                  new JcaContentSignerBuilder("SHA256withECDSA")
                      .build(by.map(Issued::keys).orElse(keys).getPrivate()));
      return new Issued(name, keys, new JcaX509CertificateConverter().getCertificate(holder));
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new IllegalStateException(e);
    }
  }

  Path writeCertificate(Path file) throws IOException {
    return replace(file, pem(certificate));
  }

  /** RSA keys as PKCS#1, which is what cert-manager writes; others as PKCS#8. */
  Path writeKey(Path file) throws IOException {
    boolean rsa = keys.getPrivate().getAlgorithm().equals("RSA");
    return replace(
        file, pem(rsa ? keys.getPrivate() : new JcaPKCS8Generator(keys.getPrivate(), null)));
  }

  /** At once, as a kubelet does, and readable only by its owner. */
  static Path replace(Path file, String content) throws IOException {
    Path next =
        Files.writeString(Files.createTempFile(file.resolveSibling(""), "next", ""), content);
    return Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private static String pem(Object value) throws IOException {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
      writer.writeObject(value);
    }
    return text.toString();
  }
}
