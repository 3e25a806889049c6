package dev.tasuki.configuration.targets;

import dev.tasuki.configuration.secret.SecretReference;
import java.util.Optional;

/**
 * A role that the worker assumes in an account.
 *
 * @param externalId what the role's trust policy asks for
 * @param sourceIdentity false where the worker's own session has one, which AWS lets nobody change
 */
public record AccountRole(
    String arn,
    Optional<SecretReference> externalId,
    boolean sourceIdentity,
    Narrowing sessionPolicy) {
  /** What a session may do, within what the role may. */
  public enum Narrowing {
    /** The request's actions, on the resources that it names. */
    RESOURCES,
    /** The request's actions, on anything. */
    ACTIONS,
    /** All that the role may. */
    NONE
  }

  /** Without its path. */
  public String name() {
    return arn.substring(arn.lastIndexOf('/') + 1);
  }

  /** With a slash at both ends. */
  public String path() {
    return arn.substring(arn.indexOf('/'), arn.lastIndexOf('/') + 1);
  }
}
