package dev.tasuki.catalogue.aws;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Timing;
import java.time.Duration;

/** Times of the actions that change something in an account. */
public final class AwsTimes {
  static final Timing CHANGE = Timing.ofChange(TargetKind.ACCOUNT);
  static final Timing OF_SEVERAL_REQUESTS =
      CHANGE.lasting(Duration.ofSeconds(60), Duration.ofMinutes(10));

  private AwsTimes() {}

  /**
   * Of a change that is waited for. A repeated attempt finds it by reading, so AWS gets longer to
   * show it than a single request does.
   */
  public static Timing waitingUpTo(Duration wait) {
    Duration attempt = wait.plusMinutes(5);
    return Timing.ofChange(CHANGE.request(), Duration.ofSeconds(30)).lasting(attempt, attempt);
  }
}
