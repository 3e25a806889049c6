package dev.tasuki.workflows.lock;

import static dev.tasuki.workflows.handler.InWorkflow.now;

import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.protocol.lock.LockUpdate;
import dev.tasuki.values.message.Text;
import io.temporal.failure.ApplicationFailure;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkflowImplementationOptions;
import io.temporal.workflow.Async;
import io.temporal.workflow.SignalExternalWorkflowException;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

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

  private final String key;
  private final Locale language;
  private final Deque<LockRequest> inbox = new ArrayDeque<>();
  private final List<LockClaim> gone = new ArrayList<>();
  private final List<LockClaim> sharers;
  private final List<LockClaim> queue;
  private final List<LockClaim> untold = new ArrayList<>();
  private final LockWatches watching;
  private Optional<LockClaim> holder;
  private Optional<Instant> settled;
  private Optional<LockMemo> memo = Optional.empty();
  private final boolean goesOn;
  private boolean due;
  private int telling;

  private FairLock(LockState state, Locale language) {
    this.language = language;
    this.key = state.key();
    this.holder = state.holder();
    this.sharers = new ArrayList<>(state.sharers());
    this.queue = new ArrayList<>(state.queue());
    this.settled = state.settled();
    // After continue-as-new, process the carried state without waiting for a signal.
    this.goesOn = !state.equals(LockState.free(state.key()));
    this.due = goesOn;
    this.watching = new LockWatches(key, gone::addAll, () -> due = true);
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
      bury();
      take();
      giveOn();
      tellWhoWaits();
      show();
      remember();
      if (!inbox.isEmpty() || !gone.isEmpty()) {
        continue;
      }
      if (free() && queue.isEmpty() && telling == 0) {
        return;
      }
      if (telling == 0 && longEnough()) {
        Workflow.continueAsNew(state());
      }
      watch();
    }
  }

  private static boolean longEnough() {
    return Workflow.getInfo().isContinueAsNewSuggested()
        || Workflow.getInfo().getHistoryLength() > LONGEST_HISTORY;
  }

  // Who asks, gives back, or is gone.

  private void take() {
    while (!inbox.isEmpty()) {
      LockRequest request = inbox.removeFirst();
      if (request.release()) {
        release(request);
      } else if (!renewed(request)) {
        ask(request);
      }
    }
  }

  /**
   * Renews the run's claim and sends the run its status again. Returns false if the run has no
   * claim.
   */
  private boolean renewed(LockRequest request) {
    if (holder.filter(h -> h.is(request.run())).isPresent()) {
      holder = holder.map(h -> later(h, request));
      var _ = tell(holder.orElseThrow(), LockUpdate.Word.GRANTED, 0);
      return true;
    }
    Optional<LockClaim> sharer = renew(sharers, request);
    sharer.ifPresent(
        claim -> {
          var _ = tell(claim, LockUpdate.Word.GRANTED, 0);
        });
    Optional<LockClaim> waiter = renew(queue, request);
    waiter.ifPresent(untold::add);
    return sharer.isPresent() || waiter.isPresent();
  }

  private static Optional<LockClaim> renew(List<LockClaim> claims, LockRequest request) {
    claims.replaceAll(c -> c.is(request.run()) ? later(c, request) : c);
    return claims.stream().filter(c -> c.is(request.run())).findFirst();
  }

  private static LockClaim later(LockClaim claim, LockRequest request) {
    return claim.asked().isAfter(request.asked()) ? claim : claim.renewed(request);
  }

  private void ask(LockRequest request) {
    LockClaim claim = LockClaim.of(request, now());
    if (shares(claim)) {
      share(claim);
    } else if (queue.size() >= LONGEST_QUEUE) {
      tellAside(claim, LockUpdate.Word.FULL);
    } else {
      queue.add(claim);
      untold.add(claim);
    }
  }

  private void release(LockRequest request) {
    holder = holder.filter(h -> !givesBack(h, request));
    sharers.removeIf(s -> givesBack(s, request));
    queue.removeIf(q -> givesBack(q, request));
  }

  private static boolean givesBack(LockClaim claim, LockRequest request) {
    return claim.is(request.run()) && !claim.asked().isAfter(request.asked());
  }

  /**
   * Removes the claims of runs that are gone. A claim renewed since the check belongs to a live
   * run, and stays.
   */
  private void bury() {
    for (LockClaim one : gone) {
      queue.removeIf(q -> q.is(one.run()) && q.asked().equals(one.asked()));
      boolean had =
          holder.filter(h -> h.is(one.run()) && h.asked().equals(one.asked())).isPresent();
      if (had) {
        holder = Optional.empty();
      }
      had |= sharers.removeIf(s -> s.is(one.run()) && s.asked().equals(one.asked()));
      if (had) {
        Instant until = now().plus(one.settle());
        settled = Optional.of(settled.filter(s -> s.isAfter(until)).orElse(until));
      }
    }
    gone.clear();
  }

  // To whom it is given.

  private boolean free() {
    settled = settled.filter(until -> now().isBefore(until));
    return holder.isEmpty() && sharers.isEmpty() && settled.isEmpty();
  }

  private void giveOn() {
    while (free() && !queue.isEmpty()) {
      LockClaim next = queue.removeFirst().now(now());
      holder = Optional.of(next);
      if (tell(next, LockUpdate.Word.GRANTED, 0)) {
        List.copyOf(queue).stream().filter(this::shares).forEach(this::share);
      } else {
        // It never heard that it had it.
        holder = holder.filter(h -> !h.equals(next));
      }
    }
  }

  /** Whether the holder is waiting for this run to end, so that they share the lock. */
  private boolean shares(LockClaim claim) {
    return holder.filter(h -> claim.under().contains(h.run())).isPresent();
  }

  private void share(LockClaim claim) {
    queue.remove(claim);
    LockClaim shared = claim.now(now());
    sharers.add(shared);
    if (!tell(shared, LockUpdate.Word.GRANTED, 0)) {
      sharers.remove(shared);
    }
  }

  // What runs are told.

  /** Signals the run. Returns false if the run no longer exists. */
  private boolean tell(LockClaim claim, LockUpdate.Word word, int place) {
    Optional<String> other = holder.filter(h -> !h.is(claim.run())).map(LockClaim::shownId);
    try {
      Workflow.newUntypedExternalWorkflowStub(claim.run().workflowId())
          .signal(
              LockWorkflow.NEWS,
              new LockUpdate(key, claim.run().firstRunId(), claim.asked(), word, place, other));
      return true;
    } catch (SignalExternalWorkflowException | ApplicationFailure e) {
      return false;
    }
  }

  private void tellWhoWaits() {
    List<LockClaim> waiting = List.copyOf(untold);
    untold.clear();
    waiting.stream().filter(queue::contains).forEach(c -> tellAside(c, LockUpdate.Word.QUEUED));
  }

  /** Signals the run asynchronously, so that other runs are not delayed. */
  private void tellAside(LockClaim claim, LockUpdate.Word word) {
    int place = queue.indexOf(claim) + 1;
    telling++;
    var _ =
        Async.function(() -> tell(claim, word, place))
            .handle(
                (heard, failure) -> {
                  telling--;
                  if (failure == null && !heard) {
                    queue.remove(claim);
                  }
                  due = true;
                  return true;
                });
  }

  private void watch() {
    boolean had = holder.isPresent() || !sharers.isEmpty();
    if (!had) {
      settled.ifPresent(until -> watching.settle(Duration.between(now(), until)));
    } else if (queue.isEmpty()) {
      watching.watchLater();
    } else {
      watching.watch();
    }
  }

  private void show() {
    List<String> lines = new ArrayList<>();
    holder.ifPresent(h -> lines.add(Text.of("temporal-ui.lock.holder", h.shownId()).in(language)));
    sharers.forEach(s -> lines.add(Text.of("temporal-ui.lock.sharer", s.shownId()).in(language)));
    queue.stream()
        .limit(SHOWN)
        .forEach(q -> lines.add(Text.of("temporal-ui.lock.waits", q.shownId()).in(language)));
    if (queue.size() > SHOWN) {
      lines.add(Text.of("temporal-ui.lock.more", queue.size() - SHOWN).in(language));
    }
    settled.ifPresent(
        until -> lines.add("\n" + Text.of("temporal-ui.lock.settles", until).in(language)));
    Workflow.setCurrentDetails(
        lines.isEmpty() ? Text.of("temporal-ui.lock.free").in(language) : String.join("\n", lines));
  }

  /**
   * Updates the memo. A lock without waiters, which is the usual case, skips this to save a history
   * event.
   */
  private void remember() {
    LockMemo now = new LockMemo(holder.map(LockClaim::since), queue.size());
    boolean needless = queue.isEmpty() && memo.isEmpty() && !goesOn;
    if (needless || memo.equals(Optional.of(now))) {
      return;
    }
    if (Workflow.getVersion(MEMO, Workflow.DEFAULT_VERSION, 1) != Workflow.DEFAULT_VERSION) {
      SortedMap<String, Object> fields = new TreeMap<>();
      fields.put(LockMemo.KEY, now);
      holder.ifPresent(h -> fields.put(LockMemo.LIKELY_HOLDER, h.shownId()));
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
    return new LockState(key, holder, sharers, queue, settled);
  }
}
