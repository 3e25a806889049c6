package dev.tasuki.workflows.lock;

import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.protocol.lock.LockUpdate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Decides who holds, shares and waits for one lock. It knows nothing of Temporal. */
public final class LockQueue {
  private final String key;
  private final InstantSource clock;
  private final Messenger messenger;
  private final List<LockClaim> sharers;
  private final List<LockClaim> queue;
  private final List<LockClaim> untold = new ArrayList<>();
  private Optional<LockClaim> holder;
  private Optional<Instant> settled;

  /** Tells runs how their requests stand. */
  public interface Messenger {
    /** Signals the run. Returns false if the run no longer exists. */
    boolean tell(String workflowId, LockUpdate update);

    /**
     * Signals a run without delaying the others, and calls {@code unheard} if that returns false.
     */
    void inBackground(BooleanSupplier signal, Runnable unheard);
  }

  public LockQueue(LockState state, InstantSource clock, Messenger messenger) {
    this.key = state.key();
    this.clock = clock;
    this.messenger = messenger;
    this.holder = state.holder();
    this.sharers = new ArrayList<>(state.sharers());
    this.queue = new ArrayList<>(state.queue());
    this.settled = state.settled();
  }

  public LockState state() {
    return new LockState(key, holder, sharers, queue, settled);
  }

  /** Whether nobody holds the lock or waits for it. */
  boolean unused() {
    return free() && queue.isEmpty();
  }

  // Who asks, gives back, or is gone.

  /** Records a request. Call {@link #advance} once no more requests are waiting. */
  public void take(LockRequest request) {
    if (request.release()) {
      release(request);
    } else if (!renewed(request)) {
      ask(request);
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
    sharer.ifPresent(claim -> {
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
    LockClaim claim = LockClaim.of(request, clock.instant());
    if (shares(claim)) {
      share(claim);
    } else if (queue.size() >= LockWorkflow.LONGEST_QUEUE) {
      tellInBackground(claim, LockUpdate.Word.FULL);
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
  public void bury(List<LockClaim> gone) {
    for (LockClaim one : gone) {
      queue.removeIf(q -> q.is(one.run()) && q.asked().equals(one.asked()));
      boolean had =
          holder.filter(h -> h.is(one.run()) && h.asked().equals(one.asked())).isPresent();
      if (had) {
        holder = Optional.empty();
      }
      had |= sharers.removeIf(s -> s.is(one.run()) && s.asked().equals(one.asked()));
      if (had) {
        Instant until = clock.instant().plus(one.settle());
        settled = Optional.of(settled.filter(s -> s.isAfter(until)).orElse(until));
      }
    }
  }

  // To whom it is given.

  /** Grants the lock if it is free, and tells new waiters their places. */
  public void advance() {
    giveOn();
    tellWhoWaits();
  }

  private boolean free() {
    settled = settled.filter(until -> clock.instant().isBefore(until));
    return holder.isEmpty() && sharers.isEmpty() && settled.isEmpty();
  }

  private void giveOn() {
    while (free() && !queue.isEmpty()) {
      LockClaim next = queue.removeFirst().now(clock.instant());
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
    LockClaim shared = claim.now(clock.instant());
    sharers.add(shared);
    if (!tell(shared, LockUpdate.Word.GRANTED, 0)) {
      sharers.remove(shared);
    }
  }

  // What runs are told.

  private boolean tell(LockClaim claim, LockUpdate.Word word, int place) {
    Optional<String> other = holder.filter(h -> !h.is(claim.run())).map(LockClaim::shownId);
    return messenger.tell(
        claim.run().workflowId(),
        new LockUpdate(key, claim.run().firstRunId(), claim.asked(), word, place, other));
  }

  private void tellWhoWaits() {
    List<LockClaim> waiting = List.copyOf(untold);
    untold.clear();
    waiting.stream()
        .filter(queue::contains)
        .forEach(c -> tellInBackground(c, LockUpdate.Word.QUEUED));
  }

  private void tellInBackground(LockClaim claim, LockUpdate.Word word) {
    int place = queue.indexOf(claim) + 1;
    messenger.inBackground(() -> tell(claim, word, place), () -> queue.remove(claim));
  }
}
