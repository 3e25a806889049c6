package dev.tasuki.workflows.standing;

import com.google.common.collect.Comparators;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.standing.StandingWatch;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.standing.StandingApproval;
import dev.tasuki.runs.standing.StandingBoard;
import dev.tasuki.runs.standing.StandingEvent;
import dev.tasuki.runs.standing.StandingNotice;
import dev.tasuki.runs.standing.StandingUse;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import dev.tasuki.workflows.handler.InWorkflow;
import io.temporal.activity.ActivityOptions;
import io.temporal.failure.ActivityFailure;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkflowImplementationOptions;
import io.temporal.workflow.Async;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Applies events one at a time, so that counts hold for all workers, and posts what has happened.
 */
public final class StandingOfNamespace implements StandingWorkflow {
  private static final Logger LOG = Workflow.getLogger(StandingOfNamespace.class);

  /** A claim looks at the open uses itself, so this only bounds how late a suspension is posted. */
  private static final Duration WHILE_IN_USE = Duration.ofSeconds(15);

  private static final Duration OTHERWISE = Duration.ofHours(1);
  private static final int LONGEST_HISTORY = 1_000;

  private final Verifier verifier;
  private final Deque<StandingNotice> notices = new ArrayDeque<>();
  private StandingBoard board;
  private Instant remindedUntil;
  private Optional<String> execution = Optional.empty();
  private boolean changed;
  private int posting;

  /**
   * A new workflow takes no state, which could be an old one with an approval that was revoked
   * since.
   */
  private StandingOfNamespace(Kept given, Verifier verifier) {
    Kept kept = Workflow.getInfo().getContinuedExecutionRunId().isPresent() ? given : Kept.NOTHING;
    this.verifier = verifier;
    this.board = kept.board();
    this.remindedUntil = kept.remindedUntil();
  }

  public static void register(Worker worker, Verifier verifier) {
    worker.registerWorkflowImplementationFactory(
        StandingWorkflow.class,
        arguments -> new StandingOfNamespace(arguments.get(0, Kept.class), verifier),
        WorkflowImplementationOptions.getDefaultInstance());
  }

  @Override
  public void run(Kept sameState) {
    Instant watched = InWorkflow.now();
    while (true) {
      changed = false;
      noticeReset();
      remind();
      while (!notices.isEmpty()) {
        post(notices.removeFirst());
      }
      if (Workflow.getInfo().getHistoryLength() > LONGEST_HISTORY
          && posting == 0
          && Workflow.isEveryHandlerFinished()) {
        Workflow.continueAsNew(new Kept(board, remindedUntil));
      }
      boolean inUse =
          board.approvals().stream().flatMap(it -> it.uses().stream()).anyMatch(StandingUse::open);
      Instant due =
          reminders()
              .map(StandingNotice::reminderDue)
              .reduce(watched.plus(inUse ? WHILE_IN_USE : OTHERWISE), Comparators::min);
      if (!due.isAfter(InWorkflow.now())
          || !Workflow.await(Duration.between(InWorkflow.now(), due), () -> changed)) {
        watched = InWorkflow.now();
        call(ActivityNames.STANDING_WATCH, Duration.ofMinutes(1), new StandingWatch.Round(watched));
      }
    }
  }

  private Stream<StandingApproval> reminders() {
    return board.approvals().stream()
        .filter(it ->
            it.whyOver(InWorkflow.now()).isEmpty()
                && !it.grants().isEmpty()
                && StandingNotice.reminderDue(it).isAfter(remindedUntil));
  }

  private void remind() {
    Instant now = InWorkflow.now();
    reminders()
        .filter(it -> !StandingNotice.reminderDue(it).isAfter(now))
        .forEach(it -> notices.add(StandingNotice.reminder(it, now)));
    remindedUntil = now;
  }

  private void post(StandingNotice notice) {
    posting++;
    var _ =
        Async.procedure(() -> {
          call(ActivityNames.STANDING_NOTICE, Duration.ofHours(1), notice);
          posting--;
        });
  }

  private static void call(String activity, Duration total, Record input) {
    try {
      Workflow.newUntypedActivityStub(
              ActivityOptions.newBuilder()
                  .setStartToCloseTimeout(Duration.ofSeconds(30))
                  .setScheduleToCloseTimeout(total)
                  .build())
          .execute(activity, Object.class, input);
    } catch (ActivityFailure e) {
      LOG.warn("{} has failed for good", activity, e);
    }
  }

  /** A reset gives the workflow another run id, and may have removed a revocation or a use. */
  private void noticeReset() {
    String now = Workflow.sideEffect(String.class, () -> Workflow.getInfo().getRunId());
    boolean reset = !now.equals(knownExecution());
    execution = Optional.of(now);
    if (reset) {
      suspensions().forEach(this::take);
    }
  }

  private String knownExecution() {
    return execution.orElseGet(Workflow.getInfo()::getOriginalExecutionRunId);
  }

  private List<StandingEvent> suspensions() {
    return board.approvals().stream()
        .<StandingEvent>map(
            it -> new StandingEvent.Suspended(it.id(), it.revision(), Text.of("standing.set-back")))
        .toList();
  }

  @Override
  public void check(StandingEvent event) {
    InWorkflow.allowed(() -> {
      if (event instanceof StandingEvent.Requested it) {
        verifier.verify(it.request());
      } else if (event instanceof StandingEvent.Decided it) {
        verifier.verify(it.decision());
      }
      var _ = board().after(event, InWorkflow.now());
    });
  }

  /** A reset applies updates again without their validator, so this can still refuse one. */
  @Override
  public StandingApproval apply(StandingEvent event) {
    noticeReset();
    InWorkflow.allowed(() -> take(event));
    return board.find(event.id()).orElseThrow();
  }

  private void take(StandingEvent event) {
    Optional<StandingApproval> before = board.find(event.id());
    board = board.after(event, InWorkflow.now());
    StandingNotice.of(before, board.find(event.id()).orElseThrow(), InWorkflow.now())
        .ifPresent(notices::add);
    changed = true;
  }

  /** A query cannot record a reset, but shows what will follow from it. */
  @Override
  public StandingBoard board() {
    StandingBoard shown = board;
    if (!Workflow.getInfo().getRunId().equals(knownExecution())) {
      for (StandingEvent suspension : suspensions()) {
        shown = shown.after(suspension, InWorkflow.now());
      }
    }
    return shown;
  }
}
