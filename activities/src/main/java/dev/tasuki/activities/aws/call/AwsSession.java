package dev.tasuki.activities.aws.call;

import dev.tasuki.sdk.Context;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** Credentials for an action that has an AWS client of its own. */
public record AwsSession(
    String accessKeyId,
    String secretAccessKey,
    Optional<String> sessionToken,
    Optional<URI> endpoint)
    implements Context.AwsCredentials {
  /**
   * What the credentials are for.
   *
   * @param region empty for the target's region
   * @param iam the IAM actions that the action declares
   */
  public record Wanted(String action, String region, List<String> iam, boolean changes) {}

  /** Leaves out the secrets. */
  @Override
  public String toString() {
    return "AwsSession[" + accessKeyId + "]";
  }
}
