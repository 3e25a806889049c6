package dev.tasuki.activities.aws.action.trail;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import com.google.common.io.ByteStreams;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.values.message.Text;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** A compressed log or digest, as S3 has given it. Whoever altered it may have made it endless. */
record TrailFile(String bucket, String key, AwsAnswer object) {
  private static final int LARGEST_DIGEST = 16 << 20;
  private static final long LARGEST_LOG = 1L << 30;

  static TrailFile read(AwsStep step, String bucket, String key) {
    step.say(Text.literal(key));
    return new TrailFile(
        bucket,
        key,
        step.read(AwsCall.of("s3", "GetObject", Map.of("bucket", bucket, "key", key))));
  }

  byte[] content() throws IOException {
    try (InputStream content = inflated()) {
      return content.readNBytes(LARGEST_DIGEST);
    }
  }

  boolean hasHash(String sha256) {
    try (HashingInputStream content =
        new HashingInputStream(Hashing.sha256(), ByteStreams.limit(inflated(), LARGEST_LOG))) {
      ByteStreams.exhaust(content);
      return content.hash().toString().equals(sha256);
    } catch (IOException notGzip) {
      return false;
    }
  }

  private InputStream inflated() throws IOException {
    return new GZIPInputStream(
        new ByteArrayInputStream(Base64.getDecoder().decode(object.text("body"))));
  }
}
