package dev.tasuki.activities.trust;

import static dev.tasuki.activities.dispatch.RefusedCalls.assertRefused;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.tasuki.values.error.RunbookError;
import java.util.Optional;

/** Whether the call of a run is believed. */
final class Verdicts {
  private Verdicts() {}

  static void allowed(Forgery run) {
    assertThatCode(() -> check(run)).doesNotThrowAnyException();
  }

  static void refused(Forgery run, String why) {
    refused(run, RunbookError.RUN_UNPROVEN, why);
  }

  static void refused(Forgery run, RunbookError code, String why) {
    assertRefused(code, () -> check(run)).hasMessageContaining(why);
  }

  private static void check(Forgery run) {
    run.trust(Forgery.NOW).checkRun(run.call(Optional.empty()), run.caller());
  }
}
