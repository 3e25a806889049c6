package dev.tasuki.workflows.lock;

import static dev.tasuki.workflows.handler.InWorkflow.now;

import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.protocol.lock.LockUpdate;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.handler.InWorkflow;
import io.temporal.failure.ApplicationFailure;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkflowImplementationOptions;
import io.temporal.workflow.Async;
import io.temporal.workflow.SignalExternalWorkflowException;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * A first-come, first-served lock that never expires. It is freed only when its holder releases it,
 * or is found to be closed or deleted. In the latter case, it waits until the holder's requests can
 * no longer take effect.
 */
public final class FairLock implements LockWorkflow {
  /**
   * The number of events after which the workflow continues as new, even if the server has not
   * suggested it.
   */
  private static final long LONGEST_HISTORY = 8_000;

  private static final int SHOWN = 50;

  /** Histories of earlier builds have no events of the memo. */
  private static final String MEMO = "tasuki-lock-memo";

  private final Locale language;
  private final Deque<LockRequest> inbox = new ArrayDeque<>();
  private final List<LockClaim> gone = new ArrayList<>();
  private final LockQueue claims;
  private final LockWatches watching;
  private Optional<LockMemo> memo = Optional.empty();
  private final boolean goesOn;
  private boolean due;
  private int telling;

  private FairLock(LockState state, Locale language) {
    this.language = language;
    this.claims = new LockQueue(state, InWorkflow::now, new Signals());
    // After continue-as-new, process the carried state without waiting for a signal.
    this.goesOn = !state.equals(LockState.free(state.key()));
    this.due = goesOn;
    this.watching = new LockWatches(state.key(), gone::addAll, () -> due = true);
  }

  /** Makes a worker keep locks. */
  public static void register(Worker worker, Locale language) {
    worker.registerWorkflowImplementationFactory(
        LockWorkflow.class,
        arguments -> new FairLock(arguments.get(0, LockState.class), language),
        WorkflowImplementationOptions.getDefaultInstance());
  }

  /** Ignores cancellation: if the workflow ended, two runs could hold the lock. */
  @Override
  public void run(LockState start) {
    Workflow.newDetachedCancellationScope(this::serve).run();
  }

  private void serve() {
    while (true) {
      Workflow.await(() -> due || !inbox.isEmpty() || !gone.isEmpty());
      due = false;
      claims.bury(gone);
      gone.clear();
      while (!inbox.isEmpty()) {
        claims.take(inbox.removeFirst());
      }
      claims.advance();
      LockState state = state();
      show(state);
      remember(state);
      if (!inbox.isEmpty() || !gone.isEmpty()) {
        continue;
      }
      if (claims.unused() && telling == 0) {
        return;
      }
      if (telling == 0 && longEnough()) {
        Workflow.continueAsNew(state());
      }
      watch(state());
    }
  }

  private static boolean longEnough() {
    return Workflow.getInfo().isContinueAsNewSuggested()
        || Workflow.getInfo().getHistoryLength() > LONGEST_HISTORY;
  }

  private final class Signals implements LockQueue.Messenger {
    @Override
    public boolean tell(String workflowId, LockUpdate update) {
      try {
        Workflow.newUntypedExternalWorkflowStub(workflowId).signal(LockWorkflow.NEWS, update);
        return true;
      } catch (SignalExternalWorkflowException | ApplicationFailure e) {
        return false;
      }
    }

    @Override
    public void inBackground(BooleanSupplier signal, Runnable unheard) {
      telling++;
      var _ =
          Async.function(signal::getAsBoolean)
              .handle((heard, failure) -> {
                telling--;
                if (failure == null && !heard) {
                  unheard.run();
                }
                due = true;
                return true;
              });
    }
  }

  private void watch(LockState state) {
    boolean had = state.holder().isPresent() || !state.sharers().isEmpty();
    if (!had) {
      state.settled().ifPresent(until -> watching.settle(Duration.between(now(), until)));
    } else if (state.queue().isEmpty()) {
      watching.watchLater();
    } else {
      watching.watch();
    }
  }

  private void show(LockState state) {
    List<String> lines = new ArrayList<>();
    state
        .holder()
        .ifPresent(h -> lines.add(Text.of("temporal-ui.lock.holder", h.shownId()).in(language)));
    state
        .sharers()
        .forEach(s -> lines.add(Text.of("temporal-ui.lock.sharer", s.shownId()).in(language)));
    state.queue().stream()
        .limit(SHOWN)
        .forEach(q -> lines.add(Text.of("temporal-ui.lock.waits", q.shownId()).in(language)));
    if (state.queue().size() > SHOWN) {
      lines.add(Text.of("temporal-ui.lock.more", state.queue().size() - SHOWN).in(language));
    }
    state
        .settled()
        .ifPresent(
            until -> lines.add("\n" + Text.of("temporal-ui.lock.settles", until).in(language)));
    Workflow.setCurrentDetails(
        lines.isEmpty() ? Text.of("temporal-ui.lock.free").in(language) : String.join("\n", lines));
  }

  /**
   * Updates the memo. A lock without waiters, which is the usual case, skips this to save a history
   * event.
   */
  private void remember(LockState state) {
    LockMemo now = new LockMemo(state.holder().map(LockClaim::since), state.queue().size());
    boolean needless = state.queue().isEmpty() && memo.isEmpty() && !goesOn;
    if (needless || memo.equals(Optional.of(now))) {
      return;
    }
    if (Workflow.getVersion(MEMO, Workflow.DEFAULT_VERSION, 1) != Workflow.DEFAULT_VERSION) {
      SortedMap<String, Object> fields = new TreeMap<>();
      fields.put(LockMemo.KEY, now);
      state.holder().ifPresent(h -> fields.put(LockMemo.LIKELY_HOLDER, h.shownId()));
      Workflow.upsertMemo(fields);
      memo = Optional.of(now);
    }
  }

  @Override
  public void request(LockRequest request) {
    inbox.add(request);
  }

  @Override
  public LockState state() {
    return claims.state();
  }
}
