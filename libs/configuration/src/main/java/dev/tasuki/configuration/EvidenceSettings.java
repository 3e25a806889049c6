package dev.tasuki.configuration;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.values.message.Text;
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
  private static final ValueForm<String> BUCKET =
      ValueForms.matching(
          "[a-z0-9][a-z0-9.-]{2,62}", Text.of("noun.bucket"), Text.of("journal.bucket.hint"));
  private static final ValueForm<String> PREFIX =
      ValueForms.matching(
          "[\\w-]+(/[\\w-]+)*", Text.of("noun.object-prefix"), Text.of("journal.prefix.hint"));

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
        in.value("folder", ValueForms::path), in.optional("s3", s3 -> bucket(s3, "payloads")));
  }

  /** Whether both name the same folder or the same bucket. */
  boolean overlaps(EvidenceSettings other) {
    return (folder.isPresent() && folder.equals(other.folder))
        || (s3.isPresent() && s3.map(Bucket::name).equals(other.s3.map(Bucket::name)));
  }

  /** The keys that the buckets of the journal and of the payload store have alike. */
  static Bucket bucket(Binder in, String usualPrefix) {
    boolean fixed = in.has("access-key-id") || in.has("secret-access-key");
    return new Bucket(
        in.required("bucket", BUCKET).orElse(""),
        in.value("prefix", PREFIX).orElse(usualPrefix),
        in.required("region", ValueForms.REGION).orElse(""),
        in.value("endpoint", ValueForms::baseUrl),
        fixed ? Optional.of(ValueForms.requiredSecret(in, "access-key-id")) : Optional.empty(),
        fixed ? Optional.of(ValueForms.requiredSecret(in, "secret-access-key")) : Optional.empty());
  }
}
