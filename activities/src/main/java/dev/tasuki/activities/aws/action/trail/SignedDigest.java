package dev.tasuki.activities.aws.action.trail;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.hash.Hashing;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A digest whose signature is CloudTrail's, checked as "Custom implementations of CloudTrail log
 * file integrity validation" in its user guide describes.
 *
 * @param previous the key of the digest before it; empty where a chain begins
 * @param logs the hash of each log, by its key
 */
record SignedDigest(
    String key, Instant start, Instant end, String previous, Map<String, String> logs) {
  private static final byte[] RSA_ALGORITHM =
      HexFormat.of().parseHex("300d06092a864886f70d0101010500");

  /**
   * Empty if it was altered, moved, or signed by another key than these, which go by fingerprint.
   */
  static Optional<SignedDigest> verified(TrailFile file, Map<String, PublicKey> keys) {
    try {
      byte[] content = file.content();
      JsonNode digest = Json.mapper().readTree(content);
      PublicKey key = keys.get(digest.path("digestPublicKeyFingerprint").asText());
      if (key == null) {
        return Optional.empty();
      }
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initVerify(key);
      // With the place where it is, not where it says that it is: a copy elsewhere does not pass.
      signature.update(
          String.join(
                  "\n",
                  digest.path("digestEndTime").asText(),
                  file.bucket() + "/" + file.key(),
                  Hashing.sha256().hashBytes(content).toString(),
                  digest.path("previousDigestSignature").asText("null"))
              .getBytes(UTF_8));
      return signature.verify(HexFormat.of().parseHex(file.object().text("metadata.signature")))
          ? Optional.of(of(file, digest))
          : Optional.empty();
    } catch (IOException | SignatureException | IllegalArgumentException malformed) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static SignedDigest of(TrailFile file, JsonNode digest) {
    Map<String, String> logs = new TreeMap<>();
    for (JsonNode log : digest.path("logFiles")) {
      if (log.path("s3Bucket").asText().equals(file.bucket())) {
        logs.put(log.path("s3Object").asText(), log.path("hashValue").asText());
      }
    }
    boolean sameBucket = digest.path("previousDigestS3Bucket").asText().equals(file.bucket());
    return new SignedDigest(
        file.key(),
        Instant.parse(digest.path("digestStartTime").asText()),
        Instant.parse(digest.path("digestEndTime").asText()),
        sameBucket ? digest.path("previousDigestS3Object").asText() : "",
        logs);
  }

  /** CloudTrail gives its keys in PKCS #1, which the JDK reads only inside an X.509 envelope. */
  static PublicKey publicKey(byte[] pkcs1) {
    int inner = RSA_ALGORITHM.length + 5 + pkcs1.length;
    ByteBuffer envelope = ByteBuffer.allocate(4 + inner);
    envelope.putShort((short) 0x3082).putShort((short) inner).put(RSA_ALGORITHM);
    envelope.putShort((short) 0x0382).putShort((short) (pkcs1.length + 1)).put((byte) 0).put(pkcs1);
    try {
      return KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(envelope.array()));
    } catch (GeneralSecurityException e) {
      throw new RunbookException(RunbookError.TARGET_INVALID, Text.of("digest.bad-key"), e);
    }
  }

  /** The same for all digests of one trail. Several trails may deliver to one folder. */
  String chain() {
    return key.replaceAll("^.*/|_\\d{8}T\\d{6}Z[^/]*$", "");
  }
}
