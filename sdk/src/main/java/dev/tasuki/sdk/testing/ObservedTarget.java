package dev.tasuki.sdk.testing;

import dev.tasuki.sdk.Json;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The author's fake, as the test kit resets and reads it. */
record ObservedTarget(
    Interruptions.Setup setup, Callable<?> state, Optional<Callable<? extends Number>> counter) {
  /** The target at one moment, and the number of its changes if the author counts them. */
  record Reading(Json state, Optional<Long> changes) {
    Reading since(Reading start) {
      return new Reading(state, changes.map(count -> count - start.changes.orElseThrow()));
    }

    @Override
    public String toString() {
      return state + changes.map(count -> " (changes: " + count + ")").orElse("");
    }
  }

  void reset() {
    try {
      setup.run();
    } catch (Exception e) {
      throw new AssertionError("reset(...) failed: " + e, e);
    }
  }

  Reading read() {
    try {
      return new Reading(
          Json.of(state.call()),
          counter.isEmpty() ? Optional.empty() : Optional.of(counter.get().call().longValue()));
    } catch (Exception e) {
      throw new AssertionError("state(...) or changes(...) failed: " + e, e);
    }
  }
}
