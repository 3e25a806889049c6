package dev.tasuki.activities.kubernetes.certificate;

import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.List;

/** The parsed content of a PKCS #10 certificate request. */
public sealed interface CertificateRequest {
  /**
   * Reads one request.
   *
   * @param base64 of PEM, as it stands in a CertificateSigningRequest
   */
  static CertificateRequest read(String base64) {
    try {
      return RequestReader.read(PemRequest.bytes(base64));
    } catch (IllegibleException e) {
      return new Illegible(e.why());
    } catch (IOException | RuntimeException e) {
      // Bouncy Castle answers bytes that it does not expect by exceptions of many kinds.
      return new Illegible(Text.of("fact.csr.not-pkcs10"));
    }
  }

  /**
   * A request that parses unambiguously. Its texts are raw: neither escaped nor truncated.
   *
   * @param subject its parts in RFC 4514 format, such as {@code CN=system:node:n1}
   * @param commonNames of the subject
   * @param organizations of the subject, which Kubernetes treats as groups
   * @param alternatives every subject alternative name
   * @param key such as {@code RSA 2048} or {@code EC P-256}
   * @param proven whether its signature verifies with its own key
   * @param authority whether it requests a CA certificate
   * @param others other requested extensions and attributes, by name or OID
   */
  record Legible(
      List<String> subject,
      List<String> commonNames,
      List<String> organizations,
      List<AlternativeName> alternatives,
      String key,
      boolean proven,
      boolean authority,
      List<String> others)
      implements CertificateRequest {
    public Legible {
      subject = List.copyOf(subject);
      commonNames = List.copyOf(commonNames);
      organizations = List.copyOf(organizations);
      alternatives = List.copyOf(alternatives);
      others = List.copyOf(others);
    }
  }

  /**
   * A malformed or ambiguous request.
   *
   * @param why the reason, which never quotes the request
   */
  record Illegible(Text why) implements CertificateRequest {}
}
