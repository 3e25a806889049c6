package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Asserts the code with which a call fails. */
public final class RefusedCalls {
  private RefusedCalls() {}

  public static AbstractThrowableAssert<?, ?> assertRefused(
      RunbookError error, ThrowingCallable call) {
    return assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            RunbookException.class, thrown -> assertThat(thrown.error()).isEqualTo(error));
  }
}
