package dev.tasuki.activities.gitops.render.program;

import dev.tasuki.activities.gitops.updaters.SemanticVersion;
import dev.tasuki.activities.gitops.updaters.VersionRange;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Chooses among the versions of a chart as Helm does. */
final class ChartVersions {
  private ChartVersions() {}

  static boolean isExact(String range) {
    return SemanticVersion.of(range).filter(version -> version.numbers().size() == 3).isPresent();
  }

  /** The version that is written exactly so, else the highest in the range. */
  static Optional<String> highest(String range, List<String> versions) {
    if (versions.contains(range)) {
      return Optional.of(range);
    }
    Optional<VersionRange> allowed = VersionRange.of(range.isEmpty() ? "*" : range);
    if (allowed.isEmpty()) {
      return Optional.empty();
    }
    return versions.stream()
        .filter(text -> SemanticVersion.of(text).filter(allowed.get()::includes).isPresent())
        .max(Comparator.comparing(text -> SemanticVersion.of(text).orElseThrow()));
  }
}
