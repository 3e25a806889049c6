package dev.tasuki.diagnosis.log;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** When something happened, to within some seconds, in bounded memory. */
final class Occurrences {
  private static final Duration RESOLUTION = Duration.ofSeconds(5);
  private static final int MOST_PERIODS = 1_000;

  /** A surge is at least so many times as frequent as what went before. */
  private static final int SURGE = 4;

  /** The logarithm of how much likelier than a steady rate a surge must be. */
  static final double CONVINCING = 3;

  private record Period(Instant first, long count) {}

  private final List<Period> periods = new ArrayList<>();
  private Instant last = Instant.EPOCH;

  void add(Instant at) {
    if (!periods.isEmpty() && at.isBefore(periods.getLast().first().plus(RESOLUTION))) {
      Period open = periods.removeLast();
      periods.add(new Period(open.first(), open.count() + 1));
    } else {
      periods.add(new Period(at, 1));
    }
    if (periods.size() > MOST_PERIODS) {
      // The older half loses precision, so that the beginning is never forgotten.
      for (int i = 0; i < MOST_PERIODS / 4; i++) {
        Period older = periods.get(i);
        periods.set(i, new Period(older.first(), older.count() + periods.remove(i + 1).count()));
      }
    }
    last = at.isAfter(last) ? at : last;
  }

  Instant first() {
    return periods.getFirst().first();
  }

  Instant last() {
    return last;
  }

  long total() {
    return since(Instant.MIN);
  }

  long since(Instant from) {
    return periods.stream()
        .filter(period -> !period.first().isBefore(from))
        .mapToLong(Period::count)
        .sum();
  }

  /**
   * When it became much more frequent than it had been; absent if its rate has been steady.
   *
   * @param watched since when it would have been seen
   */
  Optional<Instant> surge(Instant watched) {
    long total = total();
    long before = 0;
    double best = likelihood(total, seconds(watched, last)) + CONVINCING;
    Optional<Instant> onset = Optional.empty();
    for (Period period : periods) {
      double earlier = seconds(watched, period.first());
      double later = seconds(period.first(), last);
      double split = likelihood(before, earlier) + likelihood(total - before, later);
      if (split > best && (total - before) / later >= SURGE * before / earlier) {
        best = split;
        onset = Optional.of(period.first());
      }
      before += period.count();
    }
    return onset;
  }

  /**
   * The log-likelihood of this many events in a Poisson process at their observed rate, without the
   * terms that cancel out.
   */
  private static double likelihood(long count, double seconds) {
    return count == 0 ? 0 : count * Math.log(count / seconds);
  }

  static double seconds(Instant from, Instant to) {
    return Math.max(RESOLUTION.toSeconds(), Duration.between(from, to).toSeconds());
  }
}
