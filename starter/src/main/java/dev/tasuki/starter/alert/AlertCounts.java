package dev.tasuki.starter.alert;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Counts alert outcomes by integration. All series start at zero; otherwise an alerting rule would
 * not see the first refusal as an increase.
 */
public final class AlertCounts {
  /** The sender is to send the post again: Temporal or its workers were not there. */
  static final String DEFERRED = "deferred";

  /** A post without a token of the integration, or one that is no post of alerts. */
  static final String UNREADABLE = "unreadable";

  static final String UNAUTHENTICATED = "unauthenticated";

  private static final List<String> OUTCOMES =
      List.of(
          "started",
          "joined",
          "proposed",
          "held-back-storm",
          "held-back-loop",
          "refused",
          "not-allowed",
          "parameter-invalid",
          "target-unknown",
          "trigger-failed",
          "unmatched",
          "resolved",
          "ignored",
          "replayed",
          "left-out",
          DEFERRED,
          UNREADABLE,
          UNAUTHENTICATED);

  private final MeterRegistry meters;
  private final Supplier<Set<String>> integrations;

  public AlertCounts(Supplier<Set<String>> integrations, MeterRegistry meters) {
    this.meters = meters;
    this.integrations = integrations;
    register();
  }

  /** Makes the series that the present integrations lack. */
  void register() {
    integrations
        .get()
        .forEach(integration -> OUTCOMES.forEach(outcome -> counter(integration, outcome)));
  }

  private Counter counter(String integration, String outcome) {
    return Counter.builder("tasuki.alerts")
        .description(
            "What became of alerts and of the runs they are to start; deferred and"
                + " unauthenticated count whole posts, unreadable single alerts too.")
        .tags("integration", integration, "outcome", outcome)
        .register(meters);
  }

  void count(String integration, String outcome, int number) {
    counter(integration, outcome).increment(number);
  }

  /** The name under which a post is counted: anybody can make up names. */
  String known(String integration) {
    return integrations.get().contains(integration) ? integration : "unknown";
  }
}
