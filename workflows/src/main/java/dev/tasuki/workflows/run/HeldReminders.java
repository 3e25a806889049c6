package dev.tasuki.workflows.run;

import static dev.tasuki.workflows.handler.InWorkflow.now;

import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.Reminders;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import io.temporal.workflow.TimerOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Wakes the run's messages when responders are to be reminded of what is held or asked in a form.
 */
final class HeldReminders {
  /** The change id for reminder timers, which histories of earlier builds do not have. */
  private static final String CHANGE = "tasuki-held-reminders";

  private static final TimerOptions REMINDS =
      TimerOptions.newBuilder().setSummary("reminds users that the run waits for them").build();

  private final Runnable remind;

  /** When the timer that runs will fire; an earlier one replaces it. */
  private Optional<Instant> next = Optional.empty();

  private Optional<Instant> paused = Optional.empty();

  HeldReminders(Runnable remind) {
    this.remind = remind;
  }

  /** What users are told of this view, with the run's time where they are reminded by it. */
  Announcement announcement(
      RunView view, RunReference reference, SortedMap<String, String> messages) {
    Instant now = now();
    paused = view.state() == RunState.PAUSED ? paused.or(() -> Optional.of(now)) : Optional.empty();
    boolean reminded = Reminders.next(view, paused, now).isPresent() && kept();
    return new Announcement(
        view, reference, messages, reminded ? Optional.of(now) : Optional.empty(), paused);
  }

  /** Users have been told of this view. */
  void wait(RunView view) {
    Instant now = now();
    Optional<Instant> due = Reminders.next(view, paused, now);
    boolean covered = next.isPresent() && due.filter(at -> at.isBefore(next.get())).isEmpty();
    if (due.isEmpty() || covered || !kept()) {
      return;
    }
    next = due;
    var _ =
        Workflow.newTimer(Duration.between(now, due.get()), REMINDS)
            .thenApply(_ -> fired(due.get()));
  }

  private boolean fired(Instant due) {
    if (next.equals(Optional.of(due))) {
      next = Optional.empty();
      remind.run();
    }
    return true;
  }

  private static boolean kept() {
    return Workflow.getVersion(CHANGE, Workflow.DEFAULT_VERSION, 1) != Workflow.DEFAULT_VERSION;
  }
}
