package dev.tasuki.catalogue.aws;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Timing;
import java.time.Duration;

/** Times of the actions that change something in an account. */
final class AwsTimes {
  static final Timing CHANGE = Timing.ofChange(TargetKind.ACCOUNT);
  static final Timing OF_SEVERAL_REQUESTS =
      CHANGE.lasting(Duration.ofSeconds(60), Duration.ofMinutes(10));

  private AwsTimes() {}
}
