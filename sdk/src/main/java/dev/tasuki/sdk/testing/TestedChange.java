package dev.tasuki.sdk.testing;

import dev.tasuki.sdk.Action;
import dev.tasuki.sdk.Change;
import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Json;
import dev.tasuki.sdk.Preview;
import dev.tasuki.sdk.Probe;
import dev.tasuki.sdk.Refusal;
import dev.tasuki.sdk.testing.Interruption.Kind;
import dev.tasuki.sdk.testing.ObservedTarget.Reading;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls the methods of a change, and checks what must hold for any single call. Each call gets a
 * new instance, because it could run on another worker.
 */
record TestedChange<I extends Record, O extends Record>(
    Supplier<? extends Change<I, O>> instances,
    Action declared,
    Supplier<I> input,
    String token,
    TestContext context,
    ObservedTarget target) {

  /**
   * How a call ended.
   *
   * @param returned is also present if the worker died before it could report the value
   */
  record Ending<T>(
      Optional<T> returned,
      Optional<Throwable> thrown,
      boolean unchanged,
      Interrupter interrupter) {
    T orFail(String what) {
      if (thrown.isPresent()) {
        throw new AssertionError(what + " failed: " + thrown.get(), thrown.get());
      }
      return returned.orElseThrow();
    }
  }

  private interface Invocation<T> {
    @Nullable T call(Context context) throws Exception;
  }

  static Action declarationOf(Class<?> type) {
    Action declared = type.getAnnotation(Action.class);
    if (declared == null) {
      throw new IllegalArgumentException(type.getName() + " has no @Action.");
    }
    return declared;
  }

  Duration time(Function<Action, String> element) {
    return Json.of(element.apply(declared)).as(Duration.class);
  }

  Ending<Preview> preview() {
    I given = input.get();
    return call(
        "preview",
        Optional.empty(),
        Optional.empty(),
        call -> instances.get().preview(given, call));
  }

  Ending<Json> apply(Json before, Optional<Interruption> planned) {
    I given = input.get();
    return call(
        "apply", Optional.of(before), planned, call -> stored(instances.get().apply(given, call)));
  }

  Ending<Probe<O>> probe(Json before, Optional<Interruption> planned) {
    I given = input.get();
    return call("probe", Optional.of(before), planned, call -> instances.get().probe(given, call));
  }

  /** Returns an output as the run stores it. */
  static Json stored(@Nullable Record output) {
    if (output == null) {
      throw new AssertionError("apply returned null. Return a record, which can be empty.");
    }
    try {
      Json stored = Json.of(Json.of(output).as(output.getClass()));
      if (stored.asMap().values().stream().anyMatch(Json::isNull)) {
        throw new IllegalArgumentException("A field of the type Json is null.");
      }
      return stored;
    } catch (IllegalArgumentException e) {
      throw new AssertionError(
          "The output "
              + output
              + " cannot be stored. "
              + e.getMessage()
              + " Use Optional instead of null.",
          e);
    }
  }

  private <T> Ending<T> call(
      String method,
      Optional<Json> before,
      Optional<Interruption> planned,
      Invocation<T> invocation) {
    boolean applying = method.equals("apply");
    Reading start = target.read();
    AtomicReference<Optional<Reading>> atEnd = new AtomicReference<>(Optional.empty());
    Interrupter interrupter =
        new Interrupter(
            planned,
            time(Action::requestTimeout),
            () -> {
              context.interruptWith(null);
              atEnd.set(Optional.of(target.read()));
            });
    Ending<T> ending =
        invoke(method, new InterruptedContext(this, before, applying, interrupter), invocation);
    Objects.requireNonNull(atEnd.get())
        .ifPresent(then ->
            requireStill(
                then,
                "The action changed the target after its attempt had ended. Call fence() before each request of your own client, and let its exception pass."));
    interrupter.elapse(interrupter.requestTimeout());
    if (!applying) {
      requireStill(
          start, "The " + method + " changed the target. Only apply may change something.");
    } else if (ending.thrown().filter(Refusal.class::isInstance).isPresent()) {
      requireStill(
          start,
          "apply threw a Refusal, but the target has changed. Throw another exception unless it is certain that nothing was changed.");
    } else if (ending.thrown().isEmpty() && ending.unchanged()) {
      requireStill(
          start,
          "apply reported unchanged(...), but the target has changed. Tasuki would not undo the step.");
    }
    return ending;
  }

  private <T> Ending<T> invoke(String method, InterruptedContext call, Invocation<T> invocation) {
    Interrupter interrupter = call.interrupter();
    Optional<T> returned = Optional.empty();
    Optional<Throwable> thrown = Optional.empty();
    context.interruptWith(interrupter);
    try {
      interrupter.pass(method + " begins", Kind.KILLED_BEFORE);
      try {
        returned =
            Optional.of(Objects.requireNonNull(invocation.call(call), method + " returned null."));
      } catch (Exception e) {
        thrown = Optional.of(e);
      }
      // If the attempt has ended, this throws again, whatever the action made of the first time.
      interrupter.pass(method + " returns", Kind.KILLED_AFTER);
    } catch (Interrupter.Killed killed) {
      thrown = Optional.of(killed);
    } finally {
      context.interruptWith(null);
    }
    return new Ending<>(returned, thrown, call.reportedUnchanged(), interrupter);
  }

  private void requireStill(Reading expected, String message) {
    Reading now = target.read();
    if (!now.equals(expected)) {
      throw new AssertionError(
          message + "\n  target before: " + expected + "\n  target now:    " + now);
    }
  }
}
