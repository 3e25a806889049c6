package dev.tasuki.activities.plugin;

import dev.tasuki.activities.dispatch.AuditIds;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Proven;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The attempt as one call of an action may use it. It counts the call's change requests, and lets
 * nothing pass once the call has ended or a fence has failed, even if the action caught that
 * failure.
 */
final class CallGuard implements Attempt {
  private final Attempt attempt;
  private final boolean applies;
  private final AtomicReference<@Nullable RuntimeException> stop = new AtomicReference<>();

  /** The fences whose requests are not known to have been rejected. */
  private final AtomicInteger open = new AtomicInteger();

  private final Queue<Future<?>> requests = new ConcurrentLinkedQueue<>();
  private volatile boolean ownClient;
  private volatile boolean sawRejection;

  private CallGuard(Attempt attempt, boolean applies) {
    this.attempt = attempt;
    this.applies = applies;
  }

  static CallGuard reading(Attempt attempt) {
    return new CallGuard(attempt, false);
  }

  static CallGuard applying(Attempt attempt) {
    return new CallGuard(attempt, true);
  }

  boolean applies() {
    return applies;
  }

  @Override
  public ActionCall call() {
    return attempt.call();
  }

  @Override
  public Proven proven() {
    return attempt.proven();
  }

  @Override
  public void fence() {
    requireApplying();
    stopOnFailure(attempt::fence);
    open.incrementAndGet();
    requireRunning();
  }

  /**
   * Fences a request that has no audit id. To the attempt, the fence before {@code apply} stands
   * for all such requests, so this one is not left open there.
   */
  void fenceUnaudited() {
    fence();
    AuditIds.refused();
  }

  /** Fences a request whose answer Tasuki does not see. */
  void fenceOwnClient() {
    fenceUnaudited();
    ownClient = true;
  }

  void inFlight(Future<?> request) {
    requests.removeIf(Future::isDone);
    requests.add(request);
  }

  /** A request that the action has not waited for is cut off, so its change is not done. */
  void requireAnswered() {
    if (!requests.stream().allMatch(Future::isDone)) {
      throw ActionFailures.broken(Text.of("plugin-code.unanswered"));
    }
  }

  /** Notes that a fenced request was rejected, or never left. */
  void rejected() {
    sawRejection = true;
    open.decrementAndGet();
  }

  /**
   * Whether a refusal is credible. The action is believed about one request of its own client,
   * unless the refusal may be about another request.
   */
  boolean mayRefuse() {
    return open.get() <= (ownClient && !sawRejection ? 1 : 0);
  }

  int openRequests() {
    return open.get();
  }

  @Override
  public void progress(Map<String, Object> progress) {
    requireRunning();
    attempt.progress(progress);
  }

  @Override
  public Map<String, Object> lastProgress() {
    return attempt.lastProgress();
  }

  @Override
  public void pause(Duration duration) {
    stopOnFailure(() -> attempt.pause(duration));
  }

  private void stopOnFailure(Runnable step) {
    try {
      var _ =
          serve(() -> {
            step.run();
            return true;
          });
    } catch (RuntimeException e) {
      stop.compareAndSet(null, e);
      throw e;
    }
  }

  /** Runs Tasuki's code for the action, unless the call is over. */
  <T> T serve(Supplier<T> code) {
    requireRunning();
    return ActionThreads.asWorker(code);
  }

  void requireApplying() {
    if (!applies) {
      throw ActionFailures.broken(Text.of("plugin-code.outside-apply"));
    }
  }

  void requireRunning() {
    RuntimeException reason = stop.get();
    if (reason != null) {
      throw reason;
    }
  }

  /** Returns why the call may not go on, if it may not. */
  Optional<RuntimeException> stop() {
    return Optional.ofNullable(stop.get());
  }

  void end() {
    stop.compareAndSet(
        null, new RunbookException(RunbookError.FENCED, Text.of("plugin-code.ended")));
  }
}
