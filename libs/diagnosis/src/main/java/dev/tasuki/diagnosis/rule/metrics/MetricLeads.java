package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Changes of series that are worth a look, and that no rule ties to any harm. */
public final class MetricLeads {
  private static final double AT_LIMIT = 0.9;
  private static final double LITTLE_MEMORY = 0.05;

  /** What was seen of an object. */
  public record Seen(String namespace, String object, Text text) {}

  private MetricLeads() {}

  /** Of a workload, its claims and its nodes. */
  public static List<Seen> of(SnapshotMetrics measured, Workload workload) {
    List<Text> own = new ArrayList<>();
    Stream.of(
            measured.rise(workload, Signal.ERRORS),
            DatabaseUnderPressure.pressure(measured, workload),
            measured.rise(workload, Signal.DROPS))
        .flatMap(Optional::stream)
        .filter(rise -> !rise.over())
        .forEach(rise -> own.add(rise.text()));
    measured
        .slowRoute(workload)
        .filter(route -> !route.harms())
        .ifPresent(route -> own.add(route.harm().text()));
    GrowingQueue.of(measured, workload).stream()
        .filter(queue -> !queue.harms(measured.situation()))
        .forEach(queue -> own.add(queue.trend().text()));
    if (!measured.isWatched(workload)) {
      atCpuLimit(measured, workload).ifPresent(own::add);
    }
    alwaysThrottled(measured, workload).ifPresent(own::add);
    for (Series memory : measured.all(workload, Signal.MEMORY)) {
      MemoryLeak.growth(memory, measured.situation().now())
          .filter(trend ->
              memory.last() > 2 * trend.from()
                  && !measured.situation().within(Duration.ofMinutes(15), trend.since()))
          .ifPresent(trend -> own.add(trend.text()));
    }
    List<Seen> seen = new ArrayList<>();
    if (!own.isEmpty()) {
      seen.add(new Seen(workload.namespace(), workload.toString(), own.getFirst()));
    }
    VolumeFills.claims(measured, workload)
        .forEach(claim -> ofClaim(measured, claim).ifPresent(seen::add));
    for (String node : workload.live().stream().map(Pod::node).distinct().toList()) {
      ofNode(measured, node).ifPresent(text -> seen.add(new Seen("", "Node/" + node, text)));
    }
    return seen;
  }

  /** Throttling may have begun before the series starts, in which case no rise shows it. */
  private static Optional<Text> alwaysThrottled(SnapshotMetrics measured, Workload workload) {
    Instant now = measured.situation().now();
    return measured.all(workload, Signal.THROTTLED).stream()
        .filter(
            series -> series.median(now.minus(Duration.ofMinutes(5)), now).orElse(0) >= AT_LIMIT)
        .findFirst()
        .map(series -> Text.of("diagnosis.nearly-always", series.title(), series.shownLast()));
  }

  /** The metrics API has only the present use, and no throttling. */
  private static Optional<Text> atCpuLimit(SnapshotMetrics measured, Workload workload) {
    Instant now = measured.situation().now();
    for (Series cpu : measured.all(workload, Signal.CPU)) {
      String limit = SnapshotMetrics.limit(workload, cpu.part(), "cpu");
      double used = cpu.median(now.minusSeconds(120), now).orElse(0);
      if (!limit.isEmpty() && used >= AT_LIMIT * ApiFields.quantity(limit)) {
        return Optional.of(Text.of("diagnosis.at-limit", cpu.title(), cpu.shown(used), limit));
      }
    }
    return Optional.empty();
  }

  private static Optional<Seen> ofClaim(SnapshotMetrics measured, ApiObject claim) {
    Optional<Series> free = measured.of(claim, Signal.VOLUME_FREE);
    Optional<Series> size = measured.of(claim, Signal.VOLUME_SIZE);
    if (free.isEmpty()
        || size.isEmpty()
        || free.get().last() > VolumeFills.FULL * size.get().last()) {
      return Optional.empty();
    }
    Text text =
        Text.of("diagnosis.volume-full", claim, free.get().shownLast(), size.get().shownLast());
    return Optional.of(new Seen(claim.namespace(), claim.id(), text));
  }

  private static Optional<Text> ofNode(SnapshotMetrics measured, String node) {
    Optional<Rise> busy =
        measured
            .riseOfNode(node, Signal.BUSY)
            .filter(rise -> rise.level() >= AT_LIMIT && !rise.over());
    if (busy.isPresent()) {
      return Optional.of(busy.get().text());
    }
    return measured
        .ofNode(node, Signal.NODE_MEMORY_FREE)
        .filter(free -> free.last() <= LITTLE_MEMORY)
        .map(free -> free.text(free.last()));
  }
}
