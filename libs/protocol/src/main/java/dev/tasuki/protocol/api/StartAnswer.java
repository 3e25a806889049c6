package dev.tasuki.protocol.api;

import java.util.List;
import java.util.Optional;

/**
 * A run that was started or joined.
 *
 * @param open other open runs on the same target, with runbook, requester and age, for users
 * @param warning why the run will not go on for now
 */
public record StartAnswer(
    String id, boolean joined, Links links, List<String> open, Optional<String> warning) {
  /** One that nothing is known to hold up. */
  public StartAnswer(String id, boolean joined, Links links, List<String> open) {
    this(id, joined, links, open, Optional.empty());
  }

  /** The target's name as the id has it, where a long one is shortened. */
  public String target() {
    String[] parts = id.split(":", 3);
    return parts.length == 3 ? parts[1] : "";
  }
}
