package dev.tasuki.starter.health;

import dev.tasuki.configuration.FileState;
import dev.tasuki.runbook.library.BundleOrigin;
import java.util.List;
import java.util.Optional;

/**
 * The starter's health response.
 *
 * @param missing the dependencies that are not ready
 * @param bundle the active reviewed bundle
 * @param bundleRefused why the bundle on disk was rejected
 * @param branch the followed branch
 * @param configuration the active tasuki.yml
 * @param warnings problems that affect only some runs, such as a skipped runbook
 */
public record Health(
    String status,
    List<String> missing,
    Optional<BundleOrigin> bundle,
    Optional<String> bundleRefused,
    Optional<SourceHealth.Branch> branch,
    List<String> warnings,
    Optional<FileState> configuration) {
  public Health {
    missing = List.copyOf(missing);
    warnings = List.copyOf(warnings);
  }

  Health(String status, List<String> missing) {
    this(
        status,
        missing,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.empty());
  }
}
