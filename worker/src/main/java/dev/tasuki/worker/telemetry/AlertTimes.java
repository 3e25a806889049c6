package dev.tasuki.worker.telemetry;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.run.RunStatus;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Stream;

/** How long after its alert began a failure was explained, its fix approved, and its harm gone. */
final class AlertTimes {
  private static final Duration[] BUCKETS =
      Stream.of(5, 15, 30, 60, 120, 300, 600, 1_200, 1_800, 3_600, 7_200, 14_400, 86_400)
          .map(Duration::ofSeconds)
          .toArray(Duration[]::new);

  private final Timer finding;
  private final Timer approval;
  private final Timer recovery;

  AlertTimes(MeterRegistry meters) {
    finding = timer(meters, "finding", "a finding that names its cause");
    approval = timer(meters, "approval", "the first approval of its run");
    recovery = timer(meters, "recovery", "the end of a run that has fixed it");
  }

  private static Timer timer(MeterRegistry meters, String name, String until) {
    return Timer.builder("tasuki.alert.to." + name)
        .description("Time from the start of an alert to " + until + ".")
        .serviceLevelObjectives(BUCKETS)
        .register(meters);
  }

  /**
   * A child has the alert of its parent, and a fix the finding of its diagnosis: each counts once.
   */
  void record(RunView run) {
    if (run.start().alert().isEmpty() || run.start().drill() || TraceIds.isChild(run)) {
      return;
    }
    Instant since = run.start().alert().get().since();
    if (run.start().origin().isEmpty()) {
      run.results()
          .finding()
          .filter(it -> !it.causes().isEmpty())
          .ifPresent(it -> add(finding, since, it.at()));
    }
    run.answers().stream()
        .filter(it -> it.settled() && it.atGate() && !it.what().equals(GivenAnswer.DENY))
        .findFirst()
        .ifPresent(it -> add(approval, since, it.at()));
    if (RunStatus.of(run, Locale.ENGLISH).verdict() == RunStatus.Verdict.FIXED) {
      run.progress().ended().ifPresent(at -> add(recovery, since, at));
    }
  }

  /** The sender's clock may be ahead. */
  private static void add(Timer timer, Instant from, Instant to) {
    timer.record(to.isBefore(from) ? Duration.ZERO : Duration.between(from, to));
  }
}
