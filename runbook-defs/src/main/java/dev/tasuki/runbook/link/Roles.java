package dev.tasuki.runbook.link;

import java.util.Optional;

/** Maps a group named in a runbook file to a configured group. */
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
