package dev.tasuki.activities.probe;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509TrustManager;
import org.apache.http.conn.ssl.DefaultHostnameVerifier;

/**
 * Judges the certificates of one handshake as a client does, and keeps them to say why it refused.
 */
final class ShownChain implements X509TrustManager {
  private final X509TrustManager client;
  private List<X509Certificate> certificates = List.of();
  private boolean refused;
  private boolean noPath;

  ShownChain(X509TrustManager client) {
    this.client = client;
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    certificates = List.of(chain);
    try {
      client.checkServerTrusted(chain, type);
    } catch (CertificateException e) {
      refused = true;
      noPath = e.getCause() instanceof CertPathBuilderException;
      throw e;
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    client.checkClientTrusted(chain, type);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return client.getAcceptedIssuers();
  }

  /** The server's own first; empty if it showed none. */
  List<X509Certificate> certificates() {
    return certificates;
  }

  /** All that is wrong, as word and sentence; a client tells only the first. */
  SequencedMap<String, String> reasons(String name, Instant now) {
    SequencedMap<String, String> reasons = new LinkedHashMap<>();
    if (certificates.isEmpty()) {
      return reasons;
    }
    // A trusted chain may carry an old certificate that the client does not need.
    for (X509Certificate one : refused ? certificates : certificates.subList(0, 1)) {
      if (now.isAfter(one.getNotAfter().toInstant())) {
        reasons.putIfAbsent("expired", "certificate has expired: " + one.getSubjectX500Principal());
      }
      if (now.isBefore(one.getNotBefore().toInstant())) {
        reasons.putIfAbsent(
            "not-yet-valid", "certificate is not valid yet: " + one.getSubjectX500Principal());
      }
    }
    try {
      new DefaultHostnameVerifier().verify(name, certificates.getFirst());
    } catch (SSLException e) {
      reasons.put("wrong-name", "certificate is not for the name " + name);
    }
    if (noPath) {
      X509Certificate last = certificates.getLast();
      if (!last.getIssuerX500Principal().equals(last.getSubjectX500Principal())) {
        reasons.put(
            "incomplete-chain",
            "the issuer %s is neither sent by the server nor trusted here"
                .formatted(last.getIssuerX500Principal()));
      } else if (certificates.size() == 1) {
        reasons.put("self-signed", "certificate is self-signed");
      } else {
        reasons.put(
            "unknown-authority",
            "the authority %s is not trusted here".formatted(last.getIssuerX500Principal()));
      }
    }
    return reasons;
  }
}
