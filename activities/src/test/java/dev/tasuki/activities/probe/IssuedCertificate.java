package dev.tasuki.activities.probe;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate with its key. One whose name has no dot is an authority's. */
public record IssuedCertificate(String name, KeyPair keys, X509Certificate certificate) {
  public static IssuedCertificate selfSigned(String name) {
    return make(name, 90, Optional.empty());
  }

  /** One of 100 days, which ends in so many days and an hour. */
  public IssuedCertificate issue(String other, int days) {
    return make(other, days, Optional.of(this));
  }

  private static IssuedCertificate make(String name, int days, Optional<IssuedCertificate> by) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(256);
      KeyPair keys = generator.generateKeyPair();
      Instant end = Instant.now().plus(Duration.ofDays(days).plusHours(1));
      var holder =
          new JcaX509v3CertificateBuilder(
                  new X500Name("CN=" + by.map(IssuedCertificate::name).orElse(name)),
                  BigInteger.valueOf(0xa1b2c),
                  Date.from(end.minus(Duration.ofDays(100))),
                  Date.from(end),
                  new X500Name("CN=" + name),
                  keys.getPublic())
              .addExtension(
                  Extension.basicConstraints, true, new BasicConstraints(!name.contains(".")))
              .addExtension(
                  Extension.subjectAlternativeName,
                  false,
                  new GeneralNames(new GeneralName(GeneralName.dNSName, name)))
              .build(
                  new JcaContentSignerBuilder("SHA256withECDSA")
                      .build(by.map(IssuedCertificate::keys).orElse(keys).getPrivate()));
      return new IssuedCertificate(
          name, keys, new JcaX509CertificateConverter().getCertificate(holder));
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new IllegalStateException(e);
    }
  }

  public Path writeInto(Path folder) throws IOException, GeneralSecurityException {
    return Files.writeString(
        folder.resolve(name + ".pem"),
        "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
            .formatted(Base64.getMimeEncoder().encodeToString(certificate.getEncoded())));
  }

  /** Of a server that shows this certificate, and then the others. */
  public SSLContext shownWith(IssuedCertificate... others)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setKeyEntry(
        "server",
        keys.getPrivate(),
        new char[0],
        Stream.concat(Stream.of(this), Stream.of(others))
            .map(IssuedCertificate::certificate)
            .toArray(X509Certificate[]::new));
    KeyManagerFactory managers = KeyManagerFactory.getInstance("SunX509");
    managers.init(store, new char[0]);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    return context;
  }
}
