package dev.tasuki.starter.health;

import dev.tasuki.configuration.reload.FileState;
import dev.tasuki.runbook.library.BundleOrigin;
import java.util.List;
import java.util.Optional;

/**
 * The answer to whoever asks how the starter is.
 *
 * @param missing what is not there yet
 * @param bundle the reviewed bundle in force
 * @param bundleRefused why the bundle that lies there now is not the one in force
 * @param configuration which tasuki.yml is in force
 * @param warnings what only some runs will miss, such as a runbook that is left out
 */
public record Health(
    String status,
    List<String> missing,
    Optional<BundleOrigin> bundle,
    Optional<String> bundleRefused,
    List<String> warnings,
    Optional<FileState> configuration) {
  public Health {
    missing = List.copyOf(missing);
    warnings = List.copyOf(warnings);
  }

  Health(String status, List<String> missing) {
    this(status, missing, Optional.empty(), Optional.empty(), List.of(), Optional.empty());
  }
}
