package dev.tasuki.configuration;

import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.configuration.keys.Keys;
import dev.tasuki.configuration.outbound.OutboundSettings;
import dev.tasuki.configuration.secret.SecretReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Where the journal is kept, and who signs it.
 *
 * @param signing absent where it is only read
 * @param verifying public keys of its writers by id, in base64; none of them is a starter's
 * @param holds whether runs wait while the store is away
 * @param spool folder in which entries wait for the store; absent: they wait in memory
 */
public record JournalSettings(
    Location location,
    Optional<Keys.Signing> signing,
    SortedMap<String, String> verifying,
    boolean holds,
    Optional<Path> spool) {
  public JournalSettings {
    verifying = SortedMaps.copyOf(verifying);
  }

  /** Another journal that the same keys verify. */
  public JournalSettings readAt(Location other) {
    return new JournalSettings(other, Optional.empty(), verifying, holds, Optional.empty());
  }

  /** One of the stores. */
  public sealed interface Location {
    /** Whether both name the same journal, whatever their credentials. */
    default boolean isSameAs(Location other) {
      return switch (this) {
        case InFolder at -> at.equals(other);
        case InS3 at ->
            other instanceof InS3 s3 && at.bucket.equals(s3.bucket) && at.prefix.equals(s3.prefix);
        case InPostgresql at -> other instanceof InPostgresql table && at.url.equals(table.url);
      };
    }
  }

  /** An absolute folder that exists. */
  public record InFolder(Path folder) implements Location {}

  /**
   * A bucket with Object Lock.
   *
   * @param prefix without a slash at either end
   * @param retention for which nobody can delete an object
   * @param accessKeyId with {@code secretAccessKey}; otherwise the SDK's default chain
   * @param outbound the way to it
   */
  public record InS3(
      String bucket,
      String prefix,
      String region,
      Duration retention,
      Optional<String> endpoint,
      Optional<SecretReference> accessKeyId,
      Optional<SecretReference> secretAccessKey,
      OutboundSettings outbound)
      implements Location {}

  /** The table {@code tasuki_journal} behind a JDBC URL that holds no password. */
  public record InPostgresql(String url, String user, SecretReference password)
      implements Location {}
}
