package dev.tasuki.activities.kubernetes.node;

import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;

/** Creates short-lived presigned URLs for uploading one object. */
@FunctionalInterface
public interface Uploads {
  /** Where nothing signs. */
  Uploads NONE =
      (target, _, _) -> {
        throw new RunbookException(
            RunbookError.TARGET_UNCONFIGURED, Text.of("upload.no-signer", target.name()));
      };

  /**
   * A URL to which the object may be PUT. Whoever has it may: it is a secret.
   *
   * @param target whose account signs, and in whose region the bucket is
   * @throws RunbookException {@code TARGET_UNCONFIGURED}, or when the account has no credentials
   */
  String url(Target target, String bucket, String key);
}
