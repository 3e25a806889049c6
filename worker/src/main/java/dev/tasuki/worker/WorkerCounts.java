package dev.tasuki.worker;

import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.worker.telemetry.EndedRuns;
import dev.tasuki.workflows.run.RunWatcher;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.inject.Singleton;
import java.util.function.Supplier;

/**
 * The worker's counters. Every series is registered at startup; otherwise an alert rule would not
 * see the first lost attempt as an increase.
 */
@Singleton
final class WorkerCounts implements RunWatcher {
  private static final String SENT = "sent";
  private static final String FAILED = "failed";

  private final MeterRegistry meters;
  private final EndedRuns endedRuns;

  WorkerCounts(TasukiConfiguration configuration, MeterRegistry meters, EndedRuns endedRuns) {
    this.endedRuns = endedRuns;
    this.meters = meters;
    configuration.catalogue().all().stream()
        .map(contract -> system(contract.name()))
        .distinct()
        .forEach(this::unknown);
    for (RunState state : RunState.values()) {
      if (state.outcome()) {
        over(state);
      }
    }
    updates(SENT);
    updates(FAILED);
  }

  private Counter unknown(String system) {
    return Counter.builder("tasuki.attempts.unknown")
        .description(
            "Attempts to change something of which nobody knew at first whether the change"
                + " happened, by the system that they went to.")
        .tags("system", system)
        .register(meters);
  }

  private Counter over(RunState outcome) {
    return Counter.builder("tasuki.runs.ended")
        .description("Runs that came to their end on this worker.")
        .tags("outcome", outcome.word())
        .register(meters);
  }

  private Counter updates(String outcome) {
    return Counter.builder("tasuki.slack.updates")
        .description(
            "Attempts to bring what Slack shows of a run or a breaker up to date; one that failed"
                + " is repeated.")
        .tags("outcome", outcome)
        .register(meters);
  }

  /** The first word of an action's name, such as {@code kubernetes}. */
  private static String system(String action) {
    int end = action.indexOf('.');
    return end < 0 ? action : action.substring(0, end);
  }

  @Override
  public void outcomeUnknown(String activity) {
    unknown(system(ActionPhase.of(activity).actionOf(activity))).increment();
  }

  @Override
  public void ended(RunState outcome, Supplier<RunView> run) {
    endedRuns.report(run.get());
    over(outcome).increment();
  }

  /** The same activity, whose attempts are counted. */
  <I extends Record, O extends Record> EngineActivity<I, O> counted(EngineActivity<I, O> telling) {
    return EngineActivity.of(
        telling.name(),
        telling.input(),
        input -> {
          String outcome = FAILED;
          try {
            O answer = telling.run(input);
            outcome = SENT;
            return answer;
          } finally {
            updates(outcome).increment();
          }
        });
  }
}
