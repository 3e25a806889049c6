package dev.tasuki.activities.tests.aws;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Hashing;
import dev.tasuki.sandbox.aws.FakeAws;
import dev.tasuki.sandbox.aws.FakeAwsSetup;
import dev.tasuki.values.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import java.util.zip.GZIPOutputStream;

/**
 * One day of a trail, built by "CloudTrail digest file structure" in AWS's user guide, but with
 * digests of eight hours. The answer with the public key is built from the service's model.
 */
final class DeliveredTrail {
  static final String LOGS = "AWSLogs/123456789012/CloudTrail/eu-west-1/2026/01/04/";
  private static final String FINGERPRINT = "31e8b5433410dfb61a9dc45cc65b22ff";
  private static final int X509_HEADER = 24;

  /** Making an RSA key takes seconds, so all trails begin with this one. */
  private static final KeyPair KEY = newKey();

  final String bucket = "trail-" + UUID.randomUUID();
  private final FakeAws aws;
  private final Map<String, String> contents = new HashMap<>();
  private final Map<String, String> signatures = new HashMap<>();
  private KeyPair key = KEY;

  DeliveredTrail(FakeAws aws) throws GeneralSecurityException {
    this.aws = aws;
    byte[] x509 = key.getPublic().getEncoded();
    aws.play(
        "answers: [{ operation: 'cloudtrail:ListPublicKeys', region: eu-west-1, answer: { PublicKeyList: [{ Fingerprint: %s, Value: '%s' }] } }]"
            .formatted(
                FINGERPRINT,
                Base64.getEncoder()
                    .encodeToString(Arrays.copyOfRange(x509, X509_HEADER, x509.length))));
    aws.call(
        "s3:CreateBucket",
        "{ Bucket: %s, CreateBucketConfiguration: { LocationConstraint: %s } }"
            .formatted(bucket, FakeAwsSetup.REGION));
    deliver("main");
  }

  void signWithANewKey() {
    key = newKey();
  }

  private static KeyPair newKey() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Digest 0 begins the chain on the day before and names no log; digest 3 ends on the day after.
   */
  void deliver(String trail) throws GeneralSecurityException {
    for (int number = 0; number < 4; number++) {
      String place = digest(trail, number);
      String previous = number == 0 ? null : digest(trail, number - 1);
      ObjectNode digest =
          Json.mapper()
              .createObjectNode()
              .put("awsAccountId", "123456789012")
              .put("digestStartTime", end(number - 1).toString())
              .put("digestEndTime", end(number).toString())
              .put("digestS3Bucket", bucket)
              .put("digestS3Object", place)
              .put("digestPublicKeyFingerprint", FINGERPRINT)
              .put("digestSignatureAlgorithm", "SHA256withRSA")
              .put("previousDigestS3Bucket", number == 0 ? null : bucket)
              .put("previousDigestS3Object", previous)
              .put("previousDigestHashValue", number == 0 ? null : hash(previous))
              .put("previousDigestHashAlgorithm", number == 0 ? null : "SHA-256")
              .put("previousDigestSignature", signatures.get(previous));
      ArrayNode logs = digest.putArray("logFiles");
      if (number > 0) {
        String log = LOGS + trail + "-" + number + ".json.gz";
        contents.put(log, "{\"Records\":[{\"eventID\":\"" + number + "\"}]}");
        put(log, gzip(content(log)), "");
        logs.addObject()
            .put("s3Bucket", bucket)
            .put("s3Object", log)
            .put("hashValue", hash(log))
            .put("hashAlgorithm", "SHA-256");
      }
      contents.put(place, digest.toString());
      Signature signer = Signature.getInstance("SHA256withRSA");
      signer.initSign(key.getPrivate());
      signer.update(
          (end(number)
                  + "\n"
                  + bucket
                  + "/"
                  + place
                  + "\n"
                  + hash(place)
                  + "\n"
                  + signatures.get(previous))
              .getBytes(UTF_8));
      signatures.put(place, HexFormat.of().formatHex(signer.sign()));
      put(place, gzip(content(place)), signatures.get(place));
    }
  }

  String log(int number) {
    return LOGS + "main-" + number + ".json.gz";
  }

  String digest(int number) {
    return digest("main", number);
  }

  private static String digest(String trail, int number) {
    String end = end(number).toString();
    return "AWSLogs/123456789012/CloudTrail-Digest/eu-west-1/%s/123456789012_CloudTrail-Digest_eu-west-1_%s_eu-west-1_%s.json.gz"
        .formatted(end.substring(0, 10).replace('-', '/'), trail, end.replaceAll("[-:]", ""));
  }

  String signature(int number) {
    return signatures.get(digest(number));
  }

  String content(String file) {
    return contents.get(file);
  }

  void put(String file, byte[] body, String signature) {
    aws.call(
        "s3:PutObject",
        Json.write(
            Map.of(
                "Bucket",
                bucket,
                "Key",
                file,
                "Body",
                Base64.getEncoder().encodeToString(body),
                "ContentEncoding",
                "gzip",
                "Metadata",
                signature.isEmpty()
                    ? Map.of()
                    : Map.of("signature", signature, "signature-algorithm", "SHA256withRSA"))));
  }

  void delete(String file) {
    aws.call("s3:DeleteObject", Json.write(Map.of("Bucket", bucket, "Key", file)));
  }

  static byte[] gzip(String content) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(content.getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return packed.toByteArray();
  }

  private static Instant end(int number) {
    return Instant.parse("2026-01-04T00:01:31Z").plus(Duration.ofHours(8L * number));
  }

  private String hash(String file) {
    return Hashing.sha256().hashString(content(file), UTF_8).toString();
  }
}
