package dev.tasuki.workflows.run;

import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.Announced;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.ChatNotes;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.workflows.handler.InWorkflow;
import dev.tasuki.workflows.incident.IncidentWorkflow;
import dev.tasuki.workflows.interpreter.Interpreter;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.run.memo.WaitingMemo;
import dev.tasuki.workflows.run.slack.FinalUpdateWorkflow;
import io.temporal.api.enums.v1.ParentClosePolicy;
import io.temporal.failure.ActivityFailure;
import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.Async;
import io.temporal.workflow.ChildWorkflowOptions;
import io.temporal.workflow.ChildWorkflowStub;
import io.temporal.workflow.Promise;
import io.temporal.workflow.TimerOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Updates a run's chat messages in the background, always with the latest view. It sends one update
 * at a time, and at most one every three seconds unless users must act. A failure here never fails
 * the run.
 */
final class Announcements {
  /**
   * The change id for the final update workflow, which histories of earlier builds do not start.
   */
  private static final String LAST_UPDATE = "tasuki-last-news";

  /** The initial and the maximum delay before a failed announcement is retried. */
  private static final Duration AGAIN = Duration.ofSeconds(30);

  private static final Duration LONGEST_AGAIN = Duration.ofMinutes(10);
  private static final TimerOptions MISSED =
      TimerOptions.newBuilder().setSummary("posts the status again").build();

  private final Interpreter interpreter;
  private final RunReference reference;
  private final Supplier<RunView> view;
  private final boolean wanted;
  private final Optional<Occasion> occasion;
  private final WaitingMemo waiting;
  private SortedMap<String, String> messages;
  private Optional<RunView> sent = Optional.empty();
  private boolean changed;
  private Optional<Promise<Void>> loop = Optional.empty();
  private boolean ending;

  /** The time since which users have been missing status updates. */
  private Optional<Instant> untold = Optional.empty();

  private final HeldReminders reminders = new HeldReminders(this::remind);
  private final AnnouncementPause pause = new AnnouncementPause();
  private Duration again = AGAIN;
  private boolean comesAgain;

  /** The time since which an update has been unsent, even if it is only queued. */
  private Optional<Instant> behind = Optional.empty();

  /**
   * Whether every posted message is known. A failed announcement may have posted one that is not.
   */
  private boolean complete = true;

  private Optional<Instant> turn = Optional.empty();

  /**
   * Nothing is sent before {@link #begin}.
   *
   * @param view made only when something is about to be sent: it grows with the run
   * @param messages those that an execution before this one has sent
   * @param waiting is told what users could not be told
   */
  Announcements(
      Interpreter interpreter,
      RunReference reference,
      Supplier<RunView> view,
      boolean wanted,
      Optional<Occasion> occasion,
      SortedMap<String, String> messages,
      WaitingMemo waiting) {
    this.interpreter = interpreter;
    this.reference = reference;
    this.view = view;
    this.wanted = wanted;
    this.occasion = occasion;
    this.messages = messages;
    this.waiting = waiting;
  }

  boolean wanted() {
    return wanted;
  }

  void begin() {
    ending = false;
    if (wanted) {
      loop = Optional.of(Async.procedure(this::keepUpToDate));
    }
  }

  /** Something may have changed. */
  void changed(RunView now) {
    changed = true;
    pause.changed(now);
  }

  /** Comes to rest, so that the next execution can go on with these messages. */
  SortedMap<String, String> handOver() {
    ending = true;
    loop.ifPresent(Promise::get);
    return messages;
  }

  /** Sends how it ended; takes a minute at most. */
  void end() {
    var _ = handOver();
    if (wanted) {
      var _ = send();
      if (behind.isPresent()
          && Workflow.getVersion(LAST_UPDATE, Workflow.DEFAULT_VERSION, 1)
              != Workflow.DEFAULT_VERSION) {
        leaveLastUpdate();
      }
    }
  }

  /** The view for whoever asks, with a note while Slack is behind. */
  RunView noted(RunView shown) {
    return untold
        .or(() -> behind.filter(_ -> ending))
        .map(since -> ChatNotes.behind(shown, since))
        .orElse(shown);
  }

  /** The run closes, and its parent goes on, without waiting for Slack. */
  private void leaveLastUpdate() {
    ChildWorkflowStub child =
        Workflow.newUntypedChildWorkflowStub(
            FinalUpdateWorkflow.TYPE,
            ChildWorkflowOptions.newBuilder()
                .setWorkflowId(FinalUpdateWorkflow.idOf(reference.firstRunId()))
                .setMemo(IncidentWorkflow.memoOf(occasion.flatMap(Occasion::restrictedTo)))
                .setParentClosePolicy(ParentClosePolicy.PARENT_CLOSE_POLICY_ABANDON)
                .build());
    var _ = child.executeAsync(Void.class, announcement(view.get())).exceptionally(_ -> null);
    RuntimeException failure = child.getExecution().getFailure();
    if (failure != null) {
      interpreter.note(ChatNotes.failed(CauseText.message(failure)));
    }
  }

  /** Another execution of the run, as before a reset, may have posted more. */
  private Announcement announcement(RunView now) {
    return reminders
        .announcement(
            now.withFinding(now.results().finding().map(RunFinding::forMessages)),
            reference,
            messages)
        .on(occasion)
        .knowing(
            messages, complete && Workflow.getInfo().getRunId().equals(reference.firstRunId()));
  }

  private void waitForTurn(Instant began, Duration after) {
    behind = behind.or(() -> Optional.of(began));
    Instant due = Instant.ofEpochMilli(Workflow.currentTimeMillis()).plus(after);
    if (ending || turn.filter(at -> at.isBefore(due.plus(AnnouncementPause.LENGTH))).isPresent()) {
      return;
    }
    if (untold.isEmpty() && due.isAfter(behind.orElse(began).plus(AGAIN))) {
      untold = behind;
      waiting.untold(untold);
    }
    turn = Optional.of(due);
    var _ =
        Workflow.newTimer(after, MISSED)
            .thenApply(_ -> {
              turn = turn.filter(at -> !at.equals(due));
              behind.ifPresent(_ -> remind());
              return changed;
            });
  }

  private void keepUpToDate() {
    while (true) {
      Workflow.await(() -> ending || changed);
      if (ending) {
        return;
      }
      if (send()) {
        pause();
      }
    }
  }

  private void pause() {
    if (interpreter.memory().follows(RuleChange.REQUESTS_ARE_ANNOUNCED_AT_ONCE)) {
      pause.await(() -> ending);
    } else {
      pause.awaitWhole();
    }
  }

  /** Whether there was something new to tell. */
  private boolean send() {
    changed = false;
    RunView now = view.get();
    pause.announced(now);
    RunView compared = now.worthAnnouncing();
    if (sent.equals(Optional.of(compared))) {
      return false;
    }
    sent = Optional.of(compared);
    Instant began = Instant.ofEpochMilli(Workflow.currentTimeMillis());
    try {
      Announced announced =
          Workflow.newUntypedActivityStub(ActivityPolicies.announcing())
              .execute(ActivityNames.ANNOUNCE, Announced.class, announcement(now));
      messages = announced.messages();
      complete = announced.complete();
      announced.later().ifPresentOrElse(later -> waitForTurn(began, later.after()), this::told);
    } catch (ActivityFailure e) {
      interpreter.note(ChatNotes.failed(why(e)));
      complete = false;
      behind = behind.or(() -> Optional.of(began));
      missed(began);
    }
    if (!ending) {
      reminders.wait(now);
    }
    return true;
  }

  /** Makes the unchanged status be sent again, as a reminder. */
  private void remind() {
    sent = Optional.empty();
    changed = true;
  }

  private void told() {
    behind = Optional.empty();
    if (untold.isPresent()) {
      untold = Optional.empty();
      again = AGAIN;
      waiting.untold(untold);
    }
  }

  /**
   * Schedules a retry. The run is not notified when Slack recovers, and may have no new update for
   * hours.
   */
  private void missed(Instant began) {
    if (ending || !WaitingMemo.kept()) {
      return;
    }
    if (untold.isEmpty()) {
      untold = Optional.of(began);
      waiting.untold(untold);
    }
    if (!comesAgain) {
      comesAgain = true;
      var _ = Workflow.newTimer(again, MISSED).thenApply(_ -> tellAgain());
      again = again.multipliedBy(2);
      again = again.compareTo(LONGEST_AGAIN) < 0 ? again : LONGEST_AGAIN;
    }
  }

  private boolean tellAgain() {
    comesAgain = false;
    if (untold.isPresent()) {
      sent = Optional.empty();
      changed = true;
    }
    return changed;
  }

  private static Text why(ActivityFailure failure) {
    return failure.getCause() instanceof ApplicationFailure reported
        ? Text.join(" ", reported.getType(), InWorkflow.message(reported))
        : Text.of("failure.timeout");
  }
}
