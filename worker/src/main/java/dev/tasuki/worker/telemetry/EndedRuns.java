package dev.tasuki.worker.telemetry;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.incidents.model.RestrictedIds;
import dev.tasuki.protocol.telemetry.LogFields;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.run.RunStatus;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports ended runs on a thread of its own, so that no report can delay or fail a run. */
@Singleton
public final class EndedRuns {
  private static final Logger LOG = LoggerFactory.getLogger(EndedRuns.class);
  private static final int MOST_WAITING = 500;

  private final AlertTimes times;
  private final Optional<RunTraces> traces;
  private final ExecutorService reporter =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(MOST_WAITING),
          Thread.ofPlatform().name("tasuki-telemetry").daemon().factory(),
          (_, _) ->
              LOG.warn(
                  "the times and the trace of a run are dropped: too many wait, or the worker stops"));

  EndedRuns(TasukiConfiguration configuration, Secrets secrets, MeterRegistry meters) {
    this.times = new AlertTimes(meters);
    this.traces =
        configuration
            .telemetry()
            .traces()
            .map(to ->
                new RunTraces(
                    OtlpExport.to(to, Outbound.of(configuration.outbound(), secrets), secrets)));
  }

  public void report(RunView run) {
    if (!RestrictedIds.areIn(run.id())) {
      reporter.execute(() -> write(run));
    }
  }

  private void write(RunView run) {
    try (LogFields _ =
        LogFields.ofRun(run.id(), run.runbook(), run.target())
            .inTrace(traces.isPresent() ? TraceIds.traceOf(run) : "")) {
      times.record(run);
      traces.ifPresent(it -> it.send(run));
      LOG.info("{} has ended: {}", run.id(), RunStatus.of(run, Locale.ENGLISH).words());
    } catch (RuntimeException e) {
      LOG.error("the end of {} could not be reported", run.id(), e);
    }
  }

  @PreDestroy
  void end() {
    reporter.close();
    traces.ifPresent(RunTraces::close);
  }
}
