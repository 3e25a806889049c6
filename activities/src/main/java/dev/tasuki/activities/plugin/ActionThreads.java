package dev.tasuki.activities.plugin;

import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.MDC;

/**
 * Runs an action's code on threads of its own, so that code which ignores an interrupt cannot keep
 * one of the worker's activity slots.
 */
final class ActionThreads {
  private static final int MOST_ABANDONED = 20;

  private final String action;
  private final ClassLoader loader;
  private final Consumer<Thread> starter;
  private final Set<Thread> abandoned = ConcurrentHashMap.newKeySet();

  ActionThreads(String action, ClassLoader loader, Consumer<Thread> starter) {
    this.starter = starter;
    this.action = action;
    this.loader = loader;
  }

  /**
   * Waits for the code until the limit has passed or the calling thread is interrupted.
   *
   * @param end runs when the wait is over, before code that still runs is interrupted
   */
  <T> T call(Duration limit, Supplier<T> code, Runnable end) {
    abandoned.removeIf(thread -> !thread.isAlive());
    if (abandoned.size() >= MOST_ABANDONED) {
      throw ActionFailures.broken(Text.of("plugin-code.stuck", action, abandoned.size()));
    }
    Map<String, String> logFields = Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of());
    Supplier<T> reporting = AlterationLog.sharedWith(code);
    FutureTask<T> task =
        new FutureTask<>(() -> {
          MDC.setContextMap(logFields);
          return reporting.get();
        });
    Thread thread = Thread.ofPlatform().daemon().name("action " + action).unstarted(task);
    thread.setContextClassLoader(loader);
    starter.accept(thread);
    try {
      return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new RunbookException(
          RunbookError.TARGET_TRANSIENT,
          Text.of("plugin-code.late", action, DurationText.write(limit)),
          e);
    } catch (InterruptedException e) {
      // The interrupt is passed on below. This thread still has to journal and report the failure.
      throw new RunbookException(
          RunbookError.TARGET_TRANSIENT, Text.of("plugin-code.interrupted", action), e);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : ActionFailures.broken(Text.of("plugin-code.failed", action, CauseText.of(e)));
    } finally {
      end.run();
      if (task.cancel(true)) {
        abandoned.add(thread);
      }
    }
  }

  /**
   * Runs Tasuki's code for an action. Its libraries find their parts by the context class loader.
   */
  static <T> T asWorker(Supplier<T> code) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(ActionThreads.class.getClassLoader());
    try {
      return code.get();
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
