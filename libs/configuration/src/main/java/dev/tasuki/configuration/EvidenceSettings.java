package dev.tasuki.configuration;

import dev.tasuki.configuration.secret.SecretReference;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where the payload store is. With neither place, steps with evidence fail and answers are at most
 * 64 KiB. With both, the store is moving from the folder to the bucket.
 *
 * @param folder absolute
 */
public record EvidenceSettings(Optional<Path> folder, Optional<Bucket> s3) {
  public static final EvidenceSettings NONE =
      new EvidenceSettings(Optional.empty(), Optional.empty());

  /**
   * A bucket of S3.
   *
   * @param prefix without a slash at either end
   * @param accessKeyId with {@code secretAccessKey}; otherwise the SDK's default chain
   */
  public record Bucket(
      String name,
      String prefix,
      String region,
      Optional<String> endpoint,
      Optional<SecretReference> accessKeyId,
      Optional<SecretReference> secretAccessKey) {}

  static EvidenceSettings read(Binder in) {
    return new EvidenceSettings(
        in.value("folder", ValueForms::path),
        in.optional("s3", s3 -> JournalSettingsReader.bucket(s3, "payloads")));
  }
}
