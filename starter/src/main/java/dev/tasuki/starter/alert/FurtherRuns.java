package dev.tasuki.starter.alert;

import dev.tasuki.starter.alert.source.Alert;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * When an alert that still fires gets a further run, after one that ended with nothing to do. The
 * pauses grow and come to an end, since an alert and a premise can disagree for good.
 */
final class FurtherRuns {
  private static final List<Duration> PAUSES =
      List.of(
          Duration.ZERO,
          Duration.ofMinutes(2),
          Duration.ofMinutes(30),
          Duration.ofHours(4),
          Duration.ofHours(12));

  static final int MOST = PAUSES.size();

  private FurtherRuns() {}

  /**
   * Whether this post starts one.
   *
   * @param had further runs so far
   * @param ended when the last run ended
   */
  static boolean due(Alert alert, int had, Instant ended, Instant now) {
    // Of a source that does not repeat, an older post is the same one delivered twice.
    boolean saidAgain = alert.repeats() || alert.since().isAfter(ended);
    // The first does not depend on whether the clocks of Temporal and the starter agree.
    return saidAgain && had < MOST && (had == 0 || !now.isBefore(ended.plus(PAUSES.get(had))));
  }
}
