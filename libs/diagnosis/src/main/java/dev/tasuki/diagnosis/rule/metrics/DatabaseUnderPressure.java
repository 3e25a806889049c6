package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A database's exporter shows locks, lag or a lack of connections, and its callers have suffered
 * since.
 */
final class DatabaseUnderPressure {
  private static final double FULL = 0.9;

  private DatabaseUnderPressure() {}

  static Optional<Suspect> check(SnapshotMetrics measured, Workload exporter) {
    Optional<Rise> pressure = pressure(measured, exporter);
    if (pressure.isEmpty()) {
      return Optional.empty();
    }
    Workload database = database(measured, exporter);
    Optional<Rise> harm = measured.harm(database).filter(pressure.get()::beganBy);
    if (harm.isEmpty()) {
      return Optional.empty();
    }
    Signal signal = pressure.get().series().signal();
    Text summary =
        signal == Signal.LOCKS
            ? Text.of("diagnosis.database-locks", database)
            : signal == Signal.LAG
                ? Text.of("diagnosis.database-lag", database)
                : Text.of("diagnosis.database-connections", database);
    return Optional.of(
        new Suspect(CauseKind.DATABASE, database.resource(), summary)
            .in(database)
            .reason(signal.word())
            .because(pressure.get())
            .because(harm.get())
            .advise(Text.of("diagnosis.database-advice")));
  }

  /** Waiting sessions use up connections too, so locks come first. */
  static Optional<Rise> pressure(SnapshotMetrics measured, Workload exporter) {
    double most =
        measured
            .of(exporter, Signal.CONNECTION_LIMIT)
            .map(Series::last)
            .orElse(Double.POSITIVE_INFINITY);
    Optional<Rise> full =
        measured.rise(exporter, Signal.CONNECTIONS).filter(rise -> rise.level() >= FULL * most);
    return Stream.of(
            measured.rise(exporter, Signal.LOCKS), full, measured.rise(exporter, Signal.LAG))
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** An exporter is a sidecar of its database, or a workload that calls nothing else. */
  private static Workload database(SnapshotMetrics measured, Workload exporter) {
    Set<Workload> called = measured.graph().callees(exporter);
    return called.size() == 1 && measured.graph().callers(exporter).isEmpty()
        ? called.iterator().next()
        : exporter;
  }
}
