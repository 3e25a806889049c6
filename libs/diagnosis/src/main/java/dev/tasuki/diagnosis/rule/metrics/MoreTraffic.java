package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.errors.ErrorTable;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A workload suffers since it gets more requests. Requests that rise after the suffering began are
 * retries, and no cause.
 */
final class MoreTraffic {
  private static final int MOST_TIMES = 3;

  private MoreTraffic() {}

  static Optional<Suspect> check(SnapshotMetrics measured, Workload workload, Rise suffering) {
    boolean mayWait =
        suffering.series().signal() != Signal.THROTTLED && mayWait(measured, workload, suffering);
    return before(measured, workload, Strain.of(suffering))
        .map(more -> suspect(measured, workload, more, mayWait).because(suffering));
  }

  /** The rise of its requests that may have brought this strain. */
  static Optional<Rise> before(SnapshotMetrics measured, Workload workload, Strain strain) {
    boolean counted = measured.of(workload, Signal.REQUESTS).isPresent();
    return measured
        .rise(workload, counted ? Signal.REQUESTS : Signal.RECEIVED)
        .filter(rise -> rise.beganBy(strain.since()))
        .map(rise -> lastStep(rise, strain, measured.situation().now()))
        .filter(rise -> !wasServedWell(rise, strain));
  }

  /** A surge may come on top of an earlier rise, which was served well. */
  private static Rise lastStep(Rise rise, Strain strain, Instant now) {
    return rise.series()
        .since(rise.since())
        .flatMap(later -> Rise.in(later, now))
        .filter(next -> next.beganBy(strain.since()) && next.over() == rise.over())
        .map(next -> lastStep(next, strain, now))
        .orElse(rise);
  }

  static Suspect suspect(SnapshotMetrics measured, Workload workload, Rise more, boolean mayWait) {
    return new Suspect(
            CauseKind.TRAFFIC,
            workload.resource(),
            Text.of("diagnosis.traffic", workload, workload.desired()))
        .in(workload)
        .because(more)
        .fix(fix(measured, workload, more, mayWait));
  }

  /** Something that it calls is not known to have been fast meanwhile. */
  static boolean mayWait(SnapshotMetrics measured, Workload workload, Rise meanwhile) {
    return measured.graph().callees(workload).stream()
        .anyMatch(one -> !measured.isFast(one, meanwhile));
  }

  /**
   * Whether the workload handled this much traffic for minutes before it degraded. If so, something
   * else has changed.
   */
  private static boolean wasServedWell(Rise more, Strain suffering) {
    Instant before = suffering.since().minus(suffering.blur());
    Instant earlier = before.minus(Duration.ofMinutes(2));
    double then = more.series().median(earlier, before).orElse(0);
    return more.since().isBefore(earlier)
        && more.series().median(suffering.since(), suffering.until()).orElse(then) < 1.2 * then;
  }

  private static ProposedFix fix(
      SnapshotMetrics measured, Workload workload, Rise more, boolean mayWait) {
    Optional<ApiObject> scaler = measured.situation().cluster().autoscalers(workload).findFirst();
    if (scaler.isPresent()) {
      return ProposedFix.manual(
          Text.of(
              "diagnosis.traffic-scaler", scaler.get(), scaler.get().number("/spec/maxReplicas")));
    }
    // More replicas of what holds data, or waits for something else, do not share the load.
    boolean holdsData =
        !workload.template().findValues("claimName").isEmpty()
            || !workload.resource().is("Deployment");

    if (holdsData || mayWait || workload.intends("pinned") || isADataStore(workload)) {
      return ProposedFix.manual(Text.of("diagnosis.traffic-advice"));
    }
    double times =
        more.usual() > 0 ? Math.min(MOST_TIMES, more.level() / more.usual()) : MOST_TIMES;
    return ProposedFix.addReplicas(workload, (long) Math.ceil(workload.desired() * times));
  }

  private static boolean isADataStore(Workload workload) {
    return Services.ports(workload).stream().anyMatch(ErrorTable.shipped()::isPortOfAServer);
  }
}
