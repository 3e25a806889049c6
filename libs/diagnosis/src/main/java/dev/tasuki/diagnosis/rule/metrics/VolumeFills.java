package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.metrics.Trend;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The free space of a volume falls at a steady rate, and will soon be gone; or it has just gone.
 */
final class VolumeFills {
  static final double FULL = 0.03;

  private VolumeFills() {}

  static List<Suspect> check(SnapshotMetrics measured) {
    List<Suspect> found = new ArrayList<>();
    for (Workload workload : measured.situation().examined()) {
      for (ApiObject claim : claims(measured, workload)) {
        Optional<Series> free = measured.of(claim, Signal.VOLUME_FREE);
        Optional<Series> size =
            measured.of(claim, Signal.VOLUME_SIZE).filter(one -> one.last() > 0);
        if (free.isPresent() && size.isPresent()) {
          check(measured, claim, free.get(), size.get().last())
              .ifPresent(suspect -> found.add(suspect.in(workload)));
        }
      }
    }
    return found;
  }

  static List<ApiObject> claims(SnapshotMetrics measured, Workload workload) {
    return workload.live().stream()
        .flatMap(pod -> measured.situation().cluster().claims(pod.resource()))
        .distinct()
        .toList();
  }

  private static Optional<Suspect> check(
      SnapshotMetrics measured, ApiObject claim, Series free, double size) {
    double share = free.last() / size;
    if (share <= FULL && Collections.max(free.values()) / size > 2 * FULL) {
      Text summary = Text.of("diagnosis.volume-full", claim, free.shownLast(), free.shown(size));
      return Optional.of(
          new Suspect(CauseKind.VOLUME_FILLING, claim, summary)
              .reason("full")
              .fix(ProposedFix.growVolume(claim)));
    }
    Optional<Trend> falling =
        Trend.in(free, measured.situation().now()).filter(trend -> trend.perSecond() < 0);
    if (falling.isEmpty() || wasFreedBefore(free, falling.get())) {
      return Optional.empty();
    }
    Duration left = falling.get().timeTo(0);
    if (left.compareTo(share < 0.25 ? Duration.ofHours(4) : Duration.ofMinutes(30)) > 0) {
      return Optional.empty();
    }
    return Optional.of(
        new Suspect(
                CauseKind.VOLUME_FILLING,
                claim,
                Text.of("diagnosis.volume-fills", claim, Situation.rounded(left), free.shown(size)))
            .reason("filling")
            .because(falling.get())
            .fix(ProposedFix.growVolume(claim)));
  }

  /** Logs are rotated and files are compacted: it has been this full before, and came back. */
  private static boolean wasFreedBefore(Series free, Trend trend) {
    return free.between(Instant.EPOCH, trend.since()).stream()
        .anyMatch(value -> value <= free.last());
  }
}
