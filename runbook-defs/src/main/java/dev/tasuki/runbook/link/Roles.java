package dev.tasuki.runbook.link;

import java.util.Optional;

/** Which group of a configuration stands behind a group that a file names. */
@FunctionalInterface
public interface Roles {
  /** The groups stay as they are written. */
  Roles AS_WRITTEN = (group, file) -> Optional.empty();

  /**
   * The configured group.
   *
   * @param file that names the group
   * @return empty where it stays as it is written
   */
  Optional<String> behind(String group, String file);
}
