package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.dispatch.Heartbeats.Standing;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Proven;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.LeftOpen;
import dev.tasuki.runs.binding.Binding;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An attempt that is valid for as long as Temporal considers it current. A separate timer sends
 * three heartbeats per heartbeat timeout, even while the handler is blocked.
 */
final class TemporalAttempt implements Attempt, AutoCloseable {
  /**
   * A slower confirmation may be out of date when the request is sent. Settling an unknown outcome
   * relies on this margin.
   */
  private static final long FRESH_NANOS = Timing.MARGIN.toNanos();

  private static final int FENCES = 3;

  private final ActionCall call;
  private final Proven proven;
  private final Heartbeats heartbeats;
  private final Pass pass;
  private final LineReports reports;
  private final LongSupplier nanos;
  private final long deadlineNanos;

  /** Ends the heartbeats and every wait. */
  private final CountDownLatch over = new CountDownLatch(1);

  /** Ends only the waits of a handler that has something to clean up. */
  private final CountDownLatch stopAsked = new CountDownLatch(1);

  /** Stays {@code CURRENT} until Temporal cancels, suspends or abandons the attempt. */
  private final AtomicReference<Standing> standing = new AtomicReference<>(Standing.CURRENT);

  /** Heartbeats go one at a time, so that an older one never overtakes what a fence reported. */
  private final ReentrantLock beating = new ReentrantLock();

  /** The thread to interrupt when the attempt ends. It is guarded by its own monitor. */
  private final AtomicReference<@Nullable Thread> blocked = new AtomicReference<>();

  private final AuditIds auditIds = new AuditIds();

  private volatile SortedMap<String, Object> progress;
  private volatile SortedMap<String, Object> fenced = Collections.emptySortedMap();
  private volatile boolean sent;
  private volatile boolean interruptible;
  private volatile boolean cleaning;
  private volatile boolean shared;
  private volatile int readAttempt = 1;
  private volatile List<BoundPart> reached = List.of();

  /** An additional check, besides Temporal's, that must pass before a change is sent. */
  @FunctionalInterface
  interface Pass {
    /** Throws to block a change; {@code sent} says whether the attempt has already sent one. */
    void check(boolean sent);
  }

  /**
   * Starts the heartbeats.
   *
   * @param startToClose the attempt's timeout, after which every fence fails
   * @param heartbeat the heartbeat timeout; zero for none
   */
  TemporalAttempt(
      ActionCall call,
      Proven proven,
      Heartbeats heartbeats,
      Pass pass,
      LineReports reports,
      Duration startToClose,
      Duration heartbeat,
      LongSupplier nanos) {
    this.nanos = nanos;
    this.call = call;
    this.proven = proven;
    // Heartbeats repeat the progress of earlier attempts until this one reports its own.
    this.progress = call.hint().orElseGet(Collections::emptySortedMap);
    this.heartbeats = heartbeats;
    this.pass = pass;
    this.reports = reports;
    this.deadlineNanos = nanos.getAsLong() + startToClose.toNanos();
    if (heartbeat.isPositive()) {
      heartbeats.keepSending(call.step(), () -> beatEvery(heartbeat));
    }
  }

  @Override
  public ActionCall call() {
    return call;
  }

  /** Sets the number that Temporal has given this attempt. */
  TemporalAttempt numbered(int number) {
    readAttempt = number;
    return this;
  }

  /**
   * Whether a cancellation ends every wait, which is safe if the run then finds out the outcome.
   */
  TemporalAttempt interruptible(boolean atOnce) {
    interruptible = atOnce;
    return this;
  }

  /** Sets where its change goes. The run learns that even if the attempt is lost. */
  TemporalAttempt reaching(List<BoundPart> parts) {
    reached = parts;
    return this;
  }

  List<BoundPart> reached() {
    return reached;
  }

  private SortedMap<String, Object> details() {
    if (reached.isEmpty()) {
      return progress;
    }
    SortedMap<String, Object> details = new TreeMap<>(progress);
    details.put(Binding.REACHED, reached);
    return Json.tree(details);
  }

  TemporalAttempt sharing(boolean withOthers) {
    shared = withOthers;
    return this;
  }

  @Override
  public boolean sharesActivity() {
    return shared;
  }

  @Override
  public Duration timeLeft() {
    return Duration.ofNanos(deadlineNanos - nanos.getAsLong());
  }

  @Override
  public int readAttempt() {
    return readAttempt;
  }

  @Override
  public Proven proven() {
    return proven;
  }

  @Override
  public void fence() {
    refuseIfEnded();
    if (nanos.getAsLong() - deadlineNanos >= 0) {
      throw new RunbookException(RunbookError.FENCED, Text.of("attempt.late"));
    }
    for (int i = 0; i < FENCES; i++) {
      pass.check(sent);
      Beat beat = beat();
      switch (beat.standing()) {
        case CURRENT -> {
          if (beat.nanos() <= FRESH_NANOS) {
            sent = true;
            fenced = progress;
            auditIds.announce();
            return;
          }
        }
        case CANCELLED, SUSPENDED, GONE -> refuseIfEnded();
        case UNREACHABLE -> throw unconfirmed(Text.of("fence.unanswered"));
      }
    }
    throw unconfirmed(Text.of("fence.slow"));
  }

  private static RunbookException unconfirmed(Text what) {
    return new RunbookException(
        RunbookError.TEMPORAL_UNREACHABLE, Text.of("fence.unconfirmed", what));
  }

  @Override
  public void progress(Map<String, Object> noted) {
    progress = Json.tree(new TreeMap<>(noted));
  }

  @Override
  public Map<String, Object> lastProgress() {
    return progress;
  }

  @Override
  public void pause(Duration duration) {
    boolean stoppable =
        LeftOpen.in(progress).filter(open -> open.kind() != LeftOpen.Kind.AWAITED).isPresent();
    CountDownLatch end = stoppable ? stopAsked : over;
    try {
      if (cleaning) {
        Thread.sleep(duration);
      } else if (end.await(duration.toMillis(), TimeUnit.MILLISECONDS)) {
        refuseIfEnded();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(
          sent ? RunbookError.OUTCOME_UNKNOWN : RunbookError.TARGET_TRANSIENT,
          Text.of("attempt.stopping"),
          e);
    }
  }

  /**
   * Runs code that may block without calling {@link #pause}, and interrupts it if the attempt is
   * cancelled or given up. If it had begun its change by then, its failure is an unknown outcome.
   */
  <T> T interruptibly(Supplier<T> work) {
    blocked.set(Thread.currentThread());
    try {
      refuseIfEnded();
      return work.get();
    } catch (RuntimeException e) {
      if (sent && standing.get() != Standing.CURRENT) {
        throw new RunbookException(RunbookError.OUTCOME_UNKNOWN, Text.of("attempt.interrupted"), e);
      }
      refuseIfEnded();
      throw e;
    } finally {
      synchronized (blocked) {
        if (blocked.getAndSet(null) == null) {
          // The interrupt was ours, and must not keep the outcome from being recorded.
          var _ = Thread.interrupted();
        }
      }
    }
  }

  /** Runs a cleanup, which may wait although the attempt has ended or the worker is stopping. */
  void despiteItsEnd(Runnable cleanUp) {
    boolean interrupted = Thread.interrupted();
    cleaning = true;
    try {
      cleanUp.run();
    } finally {
      cleaning = false;
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  boolean cancelled() {
    return standing.get() == Standing.CANCELLED;
  }

  /** The progress at the time of the last successful fence. */
  SortedMap<String, Object> fenced() {
    return fenced;
  }

  private void interruptWork() {
    synchronized (blocked) {
      Optional.ofNullable(blocked.getAndSet(null)).ifPresent(Thread::interrupt);
    }
  }

  /** Whether the attempt has passed a fence, and so may have sent a change. */
  boolean sent() {
    return sent;
  }

  /** The progress to pass to the next attempt; empty if this one has sent nothing. */
  SortedMap<String, Object> noted() {
    return sent ? details() : Collections.emptySortedMap();
  }

  /** Whether the target refused each change that was sent, if any was. */
  boolean untouched() {
    return !sent || auditIds.allRefused();
  }

  /** The ids of the change requests sent so far, as they appear in the target's audit log. */
  List<String> auditIds() {
    return auditIds.sent();
  }

  @Override
  public void close() {
    auditIds.close();
    over.countDown();
  }

  /**
   * A heartbeat's response and how long it took. The response describes the state when the
   * heartbeat was sent.
   */
  private record Beat(Standing standing, long nanos) {}

  private Beat beat() {
    beating.lock();
    try {
      long from = nanos.getAsLong();
      Standing answer = heartbeats.beat(details());
      long took = nanos.getAsLong() - from;
      if (answer != Standing.CURRENT && answer != Standing.UNREACHABLE) {
        standing.set(answer);
        stopAsked.countDown();
        if (interruptible || answer == Standing.GONE) {
          over.countDown();
          interruptWork();
        }
      }
      return new Beat(answer, took);
    } finally {
      beating.unlock();
    }
  }

  /** Each heartbeat costs Temporal a write, and most attempts are over before the first is due. */
  private void beatEvery(Duration heartbeat) {
    long pause = Math.max(1, heartbeat.dividedBy(3).toMillis());
    try {
      for (long next = pause / 3; !over.await(next, TimeUnit.MILLISECONDS); next = pause) {
        if (beat().standing() == Standing.CURRENT) {
          reports.see(progress);
        }
      }
    } catch (InterruptedException e) {
      // This should not happen. If it does, the heartbeat timeout ends the attempt.
      Thread.currentThread().interrupt();
    }
  }

  private void refuseIfEnded() {
    switch (standing.get()) {
      case CURRENT, UNREACHABLE -> {}
      case CANCELLED ->
          throw new RunbookException(RunbookError.CANCELLED, Text.of("attempt.cancelled"));
      case SUSPENDED, GONE ->
          throw new RunbookException(RunbookError.FENCED, Text.of("attempt.fenced"));
    }
  }
}
