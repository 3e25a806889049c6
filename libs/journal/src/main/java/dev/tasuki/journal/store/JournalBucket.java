package dev.tasuki.journal.store;

import dev.tasuki.configuration.EvidenceSettings.Bucket;
import dev.tasuki.configuration.JournalSettings;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.chain.JournalNames;
import dev.tasuki.journal.chain.JournalStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * A bucket of S3. Objects are written with {@code If-None-Match} and locked in compliance mode; S3
 * refuses that where Object Lock is off.
 */
final class JournalBucket implements JournalStore {
  private static final int TAKEN = 412;
  private static final int BEING_TAKEN = 409;
  private final JournalSettings.InS3 at;
  private final String prefix;
  private final S3Client s3;

  JournalBucket(JournalSettings.InS3 at, Secrets secrets) {
    this.at = at;
    this.prefix = at.prefix() + "/";
    Outbound outbound = new Outbound(at.outbound(), secrets::find);
    this.s3 =
        Buckets.client(
            new Bucket(
                at.bucket(),
                at.prefix(),
                at.region(),
                at.endpoint(),
                at.accessKeyId(),
                at.secretAccessKey()),
            secrets,
            outbound,
            Duration.ofSeconds(10));
  }

  @Override
  public boolean create(String name, byte[] content) throws IOException {
    try {
      s3.putObject(
          put ->
              put.bucket(at.bucket())
                  .key(prefix + name)
                  .ifNoneMatch("*")
                  .objectLockMode(ObjectLockMode.COMPLIANCE)
                  .objectLockRetainUntilDate(
                      Instant.now().plus(at.retention()).truncatedTo(ChronoUnit.SECONDS)),
          RequestBody.fromBytes(content));
      return true;
    } catch (SdkException e) {
      int status = e instanceof S3Exception refused ? refused.statusCode() : 0;
      if (status == TAKEN || (status == BEING_TAKEN && read(name).isPresent())) {
        return false;
      }
      throw failed(e);
    }
  }

  @Override
  public Optional<byte[]> read(String name) throws IOException {
    try {
      return Optional.of(
          s3.getObjectAsBytes(get -> get.bucket(at.bucket()).key(prefix + name))
              .asByteArrayUnsafe());
    } catch (NoSuchKeyException e) {
      return Optional.empty();
    } catch (SdkException e) {
      throw failed(e);
    }
  }

  @Override
  public long lastSegment() throws IOException {
    return JournalNames.lastSegment(this::children);
  }

  private List<String> children(String folder) throws IOException {
    List<String> names = new ArrayList<>();
    try {
      for (var page :
          s3.listObjectsV2Paginator(
              list -> list.bucket(at.bucket()).prefix(prefix + folder).delimiter("/"))) {
        page.commonPrefixes().forEach(one -> names.add(one.prefix().substring(prefix.length())));
        page.contents().forEach(one -> names.add(one.key().substring(prefix.length())));
      }
    } catch (SdkException e) {
      throw failed(e);
    }
    return names;
  }

  private IOException failed(SdkException e) {
    return new IOException("s3://" + at.bucket() + ": " + e.getMessage(), e);
  }

  @Override
  public int parallelReads() {
    return 32;
  }

  @Override
  public void close() {
    s3.close();
  }
}
