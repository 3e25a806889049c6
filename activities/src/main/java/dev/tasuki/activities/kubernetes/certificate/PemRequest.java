package dev.tasuki.activities.kubernetes.certificate;

import dev.tasuki.values.message.Text;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decodes a PEM request. The input must be exactly one block: with two, a signer could use the one
 * that approvers never saw.
 */
final class PemRequest {
  /** The maximum length of the base64-encoded PEM. etcd stores no larger objects. */
  private static final int MOST = 1024 * 1024;

  private static final Pattern ONE =
      Pattern.compile(
          "\\s*+-----BEGIN CERTIFICATE REQUEST-----[ \\t]*+\\r?\\n"
              + "([A-Za-z0-9+/=\\s]++)"
              + "-----END CERTIFICATE REQUEST-----\\s*+");
  private static final Pattern BLANK = Pattern.compile("\\s");

  private PemRequest() {}

  static byte[] bytes(String base64) throws IllegibleException {
    if (base64.length() > MOST) {
      throw new IllegibleException(Text.of("fact.csr.too-large"));
    }
    String pem =
        new String(decoded(base64, Text.of("fact.csr.not-base64")), StandardCharsets.ISO_8859_1);
    Matcher one = ONE.matcher(pem);
    if (!one.matches()) {
      throw new IllegibleException(Text.of("fact.csr.not-pem"));
    }
    return decoded(BLANK.matcher(one.group(1)).replaceAll(""), Text.of("fact.csr.pem-not-base64"));
  }

  private static byte[] decoded(String base64, Text otherwise) throws IllegibleException {
    try {
      return Base64.getDecoder().decode(base64);
    } catch (IllegalArgumentException e) {
      throw new IllegibleException(otherwise);
    }
  }
}
