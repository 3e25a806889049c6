package dev.tasuki.configuration.outbound;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** The certificate authorities that a connection trusts. */
public final class Authorities {
  private Authorities() {}

  /** Those of a PEM file; throws {@code CONFIGURATION_INVALID} if it has none. */
  public static KeyStore read(Path file) {
    try (InputStream pem = Files.newInputStream(file)) {
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      for (var each : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        store.setCertificateEntry("authority-" + store.size(), each);
      }
      if (store.size() == 0) {
        throw new CertificateException("empty");
      }
      return store;
    } catch (IOException | GeneralSecurityException e) {
      throw new RunbookException(
          RunbookError.CONFIGURATION_INVALID, Text.of("tls.bad-authority", file), e);
    }
  }

  /** Copies them into a key store that needs no password. */
  public static void write(Path pem, Path store) throws IOException {
    try (OutputStream out = Files.newOutputStream(store)) {
      read(pem).store(out, new char[0]);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Trusts only those of the file; without one, Java's. */
  public static X509TrustManager trusting(Optional<Path> file) {
    return trusting(file.map(Authorities::read).orElse(null));
  }

  /** Trusts Java's and those of the file. */
  static X509TrustManager besidesJavas(Optional<Path> file) {
    X509TrustManager javas = trusting(Optional.empty());
    if (file.isEmpty()) {
      return javas;
    }
    KeyStore store = read(file.get());
    try {
      for (var each : javas.getAcceptedIssuers()) {
        store.setCertificateEntry("authority-" + store.size(), each);
      }
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
    return trusting(store);
  }

  private static X509TrustManager trusting(@Nullable KeyStore store) {
    try {
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      return (X509TrustManager) trust.getTrustManagers()[0];
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The same authorities as PEM text. */
  public static String pem(Optional<Path> file) {
    StringBuilder text = new StringBuilder();
    try {
      for (var each : trusting(file).getAcceptedIssuers()) {
        text.append("-----BEGIN CERTIFICATE-----\n")
            .append(Base64.getMimeEncoder().encodeToString(each.getEncoded()))
            .append("\n-----END CERTIFICATE-----\n");
      }
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
    return text.toString();
  }

  public static SSLSocketFactory sockets(X509TrustManager trust) {
    return context(trust).getSocketFactory();
  }

  public static SSLContext context(X509TrustManager trust) {
    try {
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, new TrustManager[] {trust}, null);
      return tls;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Makes the handshake over a connection, and checks the server's name. */
  public static SSLSocket secure(Socket plain, String name, X509TrustManager trust)
      throws IOException {
    SSLSocket tls = (SSLSocket) sockets(trust).createSocket(plain, name, plain.getPort(), true);
    SSLParameters parameters = tls.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    tls.setSSLParameters(parameters);
    tls.startHandshake();
    return tls;
  }
}
