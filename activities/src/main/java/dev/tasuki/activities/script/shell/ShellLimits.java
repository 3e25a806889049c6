package dev.tasuki.activities.script.shell;

import java.time.Duration;

/**
 * What a {@link ShellPlace} allows a script.
 *
 * @param headBytes how much of the beginning of each stream it returns; at most {@code tailBytes}
 * @param tailBytes how much of the end of each stream it returns
 * @param grace the time between SIGTERM and SIGKILL
 * @param patience how long files that may hold secrets wait for a script to start, or for a worker
 *     to fetch them
 */
public record ShellLimits(int headBytes, int tailBytes, Duration grace, Duration patience) {
  public static final ShellLimits DEFAULT =
      new ShellLimits(64 * 1024, 128 * 1024, Duration.ofSeconds(10), Duration.ofHours(1));

  /** How much of {@code $TASUKI_OUTPUT} is returned. */
  static final int OUTPUTS_BYTES = 32 * 1024;
}
