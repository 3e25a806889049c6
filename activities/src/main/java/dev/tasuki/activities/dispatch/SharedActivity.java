package dev.tasuki.activities.dispatch;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.activity.SharedAnswer;
import dev.tasuki.values.json.Json;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Runs the calls of a {@link SharedCall} side by side, each exactly as an activity of its own. */
public final class SharedActivity {
  /** Previews read their targets, which must not get a request for every item at once. */
  private static final int PREVIEWS_AT_ONCE = 16;

  /** What is left for results, well below what Temporal takes without a payload store. */
  private static final int LONGEST_RESULTS = 400_000;

  private static final int SMALL_RESULT = 1_000;

  private final Semaphore previews = new Semaphore(PREVIEWS_AT_ONCE, true);

  /** Runs the work of each call, and returns the results in the same order. */
  public interface Threads {
    List<SharedAnswer.Result> run(List<Supplier<SharedAnswer.Result>> calls);
  }

  /** Makes one attempt of one call, and throws its failure. */
  interface Attempts {
    Object make(ActivityTask task, ActionCall call);
  }

  SharedActivity() {}

  SharedAnswer run(
      ActivityTask shared,
      String activity,
      List<ActionCall> calls,
      Threads threads,
      Attempts attempts) {
    ActivityTask task =
        new ActivityTask(
            activity,
            shared.caller(),
            shared.attempt(),
            shared.startToClose(),
            shared.heartbeat(),
            new SharedHeartbeats(shared.heartbeats()),
            shared.lines(),
            _ -> {},
            shared.nanos(),
            calls.size() > 1);
    ActionPhase phase = ActionPhase.of(activity);
    long lastPreview = System.nanoTime() + shared.startToClose().dividedBy(3).toNanos();
    List<SharedAnswer.Result> results =
        threads.run(
            calls.stream()
                .<Supplier<SharedAnswer.Result>>map(call ->
                    () ->
                        phase == ActionPhase.LOOK
                            ? preview(lastPreview, () -> result(attempts, task, call))
                            : result(attempts, task, call))
                .toList());
    return new SharedAnswer(bounded(results, phase));
  }

  private SharedAnswer.Result preview(long latest, Supplier<SharedAnswer.Result> work) {
    if (!Uninterruptibles.tryAcquireUninterruptibly(
        previews, Duration.ofNanos(Math.max(0, latest - System.nanoTime())))) {
      return SharedAnswer.Result.PUT_OFF;
    }
    try {
      return work.get();
    } finally {
      previews.release();
    }
  }

  private static SharedAnswer.Result result(Attempts attempts, ActivityTask task, ActionCall call) {
    try {
      return SharedAnswer.Result.of(Json.convert(attempts.make(task, call), Object.class));
    } catch (ApplicationFailure failure) {
      return new SharedAnswer.Result(
          Optional.empty(),
          Optional.of(failure.getDetails().get(0, FailureDetails.class)),
          !failure.isNonRetryable());
    }
  }

  /** Only a preview or the end of a script can be large, and the run can ask for either again. */
  private static List<SharedAnswer.Result> bounded(
      List<SharedAnswer.Result> results, ActionPhase phase) {
    List<SharedAnswer.Result> kept = new ArrayList<>();
    int used = 0;
    for (SharedAnswer.Result result : results) {
      int length = result.answer().map(it -> Json.write(it).length()).orElse(0);
      if (used < LONGEST_RESULTS
          || length < SMALL_RESULT
          || (phase != ActionPhase.LOOK && phase != ActionPhase.FOLLOW)) {
        used += length;
        kept.add(result);
      } else {
        kept.add(
            phase == ActionPhase.LOOK
                ? SharedAnswer.Result.PUT_OFF
                : SharedAnswer.Result.of(
                    Json.convert(new ExecutionReport.Running(Duration.ZERO), Object.class)));
      }
    }
    return kept;
  }

  /** Gives each call a thread. A worker that stops interrupts them all, and still awaits them. */
  static List<SharedAnswer.Result> sideBySide(List<Supplier<SharedAnswer.Result>> calls) {
    List<FutureTask<SharedAnswer.Result>> tasks =
        calls.stream().map(call -> new FutureTask<>(call::get)).toList();
    List<Thread> threads =
        tasks.stream().map(Thread.ofVirtual().name("shared call")::start).toList();
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException e) {
      threads.forEach(Thread::interrupt);
      threads.forEach(Uninterruptibles::joinUninterruptibly);
      Thread.currentThread().interrupt();
    }
    return tasks.stream().map(Futures::getUnchecked).toList();
  }
}
