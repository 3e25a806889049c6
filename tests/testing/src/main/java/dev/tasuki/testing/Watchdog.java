package dev.tasuki.testing;

import dev.tasuki.values.time.LoadAwareDeadline;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Fails a test that hangs, and shows what every thread was doing. It replaces JUnit's time-outs,
 * which also fail a test that merely shares its processor with others.
 */
public final class Watchdog implements InvocationInterceptor {
  /** How long one method may take on an idle machine, such as {@code PT2M}; set in the POM. */
  static final String LIMIT = "tasuki.watchdog";

  @Override
  public void interceptBeforeAllMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext context)
      throws Throwable {
    watch(invocation, context);
  }

  @Override
  public void interceptBeforeEachMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext context)
      throws Throwable {
    watch(invocation, context);
  }

  @Override
  public void interceptTestMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext context)
      throws Throwable {
    watch(invocation, context);
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext context)
      throws Throwable {
    watch(invocation, context);
  }

  @Override
  public void interceptAfterEachMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext context)
      throws Throwable {
    watch(invocation, context);
  }

  @Override
  public void interceptAfterAllMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext context)
      throws Throwable {
    watch(invocation, context);
  }

  @Override
  public void interceptDynamicTest(
      Invocation<@Nullable Void> invocation,
      DynamicTestInvocationContext call,
      ExtensionContext context)
      throws Throwable {
    watch(invocation, context);
  }

  private static void watch(Invocation<@Nullable Void> invocation, ExtensionContext context)
      throws Throwable {
    watch(invocation, context.getConfigurationParameter(LIMIT, Duration::parse).orElseThrow());
  }

  /** In a thread of its own, a test fails at the limit even if it ignores the interrupt. */
  static void watch(Invocation<@Nullable Void> invocation, Duration limit) throws Throwable {
    FutureTask<Optional<Throwable>> outcome = new FutureTask<>(() -> failureOf(invocation));
    Thread test = Thread.ofPlatform().name("test").daemon().start(outcome);
    Optional<Throwable> failure;
    try {
      failure = LoadAwareDeadline.after(limit).await(outcome);
    } catch (TimeoutException e) {
      AssertionError hangs =
          new AssertionError(
              "no end after what would be %d s on an idle machine; the threads:%n%s"
                  .formatted(limit.toSeconds(), threads()));
      hangs.setStackTrace(test.getStackTrace());
      test.interrupt();
      throw hangs;
    }
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  private static Optional<Throwable> failureOf(Invocation<@Nullable Void> invocation) {
    try {
      invocation.proceed();
      return Optional.empty();
    } catch (Throwable thrown) {
      return Optional.of(thrown);
    }
  }

  private static String threads() {
    return Thread.getAllStackTraces().entrySet().stream()
        .map(thread ->
            Stream.of(thread.getValue())
                .map(frame -> "\n    " + frame)
                .collect(Collectors.joining("", thread.getKey().getName(), "\n")))
        .collect(Collectors.joining());
  }
}
