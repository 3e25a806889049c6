package dev.tasuki.activities.diagnosis;

import dev.tasuki.activities.diagnosis.metrics.MetricSources;
import dev.tasuki.activities.gitops.FindingOrigins;
import dev.tasuki.activities.gitops.Tracer;
import dev.tasuki.activities.gitops.compare.Renderings;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.ApplicationSearch;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.catalogue.kubernetes.fixes.TeamRow;
import dev.tasuki.diagnosis.Diagnoser;
import dev.tasuki.diagnosis.FaultOrigin;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Gathers a snapshot and applies the rules to it. */
public record DiagnoseHandler(
    KubernetesClients clients,
    MonitoringApis monitoring,
    Renderings renderings,
    Supplier<List<TeamRow>> teamRows,
    InstantSource clock)
    implements ReadingHandler<Diagnose.Input, Diagnose.Output> {
  private static final int MOST_ATTEMPTS = 3;

  /** Leaves time within one attempt to name the sync without the repository. */
  private static final Duration WITH_GIT = Duration.ofSeconds(15);

  @Override
  public Diagnose.Output read(Diagnose.Input input, Attempt attempt) {
    Duration extra = extraTime(attempt.timeLeft());
    long deadline = System.nanoTime() + WITH_GIT.plus(extra).toNanos();
    KubernetesClient client = clients.reading(attempt.call());
    Snapshot snapshot =
        new Gatherer(
                client,
                new ApplicationSearch(clients, attempt.call().target().name()),
                clock,
                MetricSources.configured(monitoring, attempt, client))
            .gather(input, extra);
    // The snapshot was masked on other threads, whose reports do not reach this call.
    var _ = AlterationLog.masked(Masks.MARK);
    Tracer tracer = new Tracer(renderings, attempt.call(), clock);
    // A run that has given this read more time decides by itself whether to repeat it.
    int number = extra.isZero() ? attempt.readAttempt() : MOST_ATTEMPTS;
    return judge(snapshot, teamRows.get(), number, new FindingOrigins(tracer, deadline)::of);
  }

  /** Half of the time beyond the usual is for reading, since a slow machine also judges slowly. */
  static Duration extraTime(Duration left) {
    Duration beyond = left.minus(Timing.ofRead().attempt());
    return beyond.isPositive() ? beyond.dividedBy(2) : Duration.ZERO;
  }

  static Diagnose.Output judge(
      Snapshot snapshot,
      List<TeamRow> teamRows,
      int attempt,
      BiFunction<CauseKind, Fix, FaultOrigin> origins) {
    Diagnose.Output found = Diagnoser.of(snapshot, teamRows, origins);
    if (found.causes().isEmpty() && attempt < MOST_ATTEMPTS) {
      failOnTimeout(snapshot);
    }
    return found;
  }

  /** The cause may be in what was not read in time, so Temporal is made to try again. */
  private static void failOnTimeout(Snapshot snapshot) {
    for (Unread unread : snapshot.unread()) {
      if (unread.why() == Unread.Why.SLOW) {
        throw new RunbookException(
            RunbookError.TARGET_TRANSIENT, Text.of("diagnosis.timed-out", unread.what()));
      }
    }
  }
}
