package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** An attempt that a test ends on purpose, with {@code lostAfter}. */
final class LostWorker {
  private LostWorker() {}

  /** It ends because its worker is lost, and not by some other failure on the way. */
  static void assertLost(ThrowingCallable attempt) {
    assertThatThrownBy(attempt)
        .isInstanceOf(RunbookException.class)
        .hasFieldOrPropertyWithValue("error", RunbookError.FENCED);
  }
}
