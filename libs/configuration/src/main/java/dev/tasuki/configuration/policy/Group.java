package dev.tasuki.configuration.policy;

import dev.tasuki.configuration.secret.SecretReference;
import java.util.List;
import java.util.Optional;

/**
 * Members who answer for something together.
 *
 * @param escalatesTo the group, with {@code @}, that is asked once this one has not answered in
 *     time; empty if none
 * @param pager routing key of PagerDuty's Events API v2 that wakes it; absent if nothing does
 */
public record Group(
    String name,
    List<String> members,
    String escalatesTo,
    Optional<SecretReference> pager,
    Optional<String> slackGroup) {
  public Group {
    members = List.copyOf(members);
  }

  /** One that nobody stands behind, and that nothing wakes. */
  public Group(String name, List<String> members) {
    this(name, members, "", Optional.empty(), Optional.empty());
  }
}
