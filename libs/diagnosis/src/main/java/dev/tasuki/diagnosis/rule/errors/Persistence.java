package dev.tasuki.diagnosis.rule.errors;

import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.path.ErrorLine;
import java.time.Duration;
import java.time.Instant;

/** Tells an error that keeps coming from the burst of a restart and from everyday mishaps. */
final class Persistence {
  private static final int OFTEN = 5;
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);

  private Persistence() {}

  static boolean of(ErrorLine error, Instant now) {
    long count = error.event().count();
    Duration span = Duration.between(error.since(), error.at());
    if (count < OFTEN
        || span.compareTo(LONG) < 0
        || error.known().filter(KnownError::isEveryday).isPresent()) {
      return false;
    }
    Duration pause = span.dividedBy(count - 1);
    return pause.compareTo(LONGEST_PAUSE) <= 0
        && error.at().plus(LONGEST_PAUSE).plus(pause.multipliedBy(2)).isAfter(now);
  }
}
