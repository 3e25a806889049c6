package dev.tasuki.workflows.incident;

import static dev.tasuki.workflows.handler.InWorkflow.now;

import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The single timer of an incident. A timer that will fire too early is not rescheduled, since
 * waking early is harmless.
 */
final class Alarm {
  private final Runnable ring;
  private Optional<Instant> set = Optional.empty();
  private Optional<CancellationScope> timer = Optional.empty();

  Alarm(Runnable ring) {
    this.ring = ring;
  }

  void ringAt(Optional<Instant> wanted) {
    if (wanted.isEmpty() || set.filter(at -> !at.isAfter(wanted.get())).isPresent()) {
      return;
    }
    timer.ifPresent(CancellationScope::cancel);
    set = wanted;
    // Temporal counts whole milliseconds.
    Duration wait =
        Duration.ofMillis(
            Math.max(1, Duration.between(now(), wanted.get()).plusNanos(999_999).toMillis()));
    CancellationScope scope =
        Workflow.newCancellationScope(() -> {
          var _ = Workflow.newTimer(wait).handle((_, cancelled) -> cancelled == null && rang());
        });
    timer = Optional.of(scope);
    scope.run();
  }

  private boolean rang() {
    set = Optional.empty();
    timer = Optional.empty();
    ring.run();
    return true;
  }
}
