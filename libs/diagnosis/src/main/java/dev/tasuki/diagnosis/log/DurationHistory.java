package dev.tasuki.diagnosis.log;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The durations of one route or operation, in bounded memory. */
final class DurationHistory {
  /** What takes so many seconds keeps a user waiting. */
  private static final double SLOW = 1;

  private static final int BLOCKS = 128;
  private static final int BASELINE = 5;

  /**
   * Slow ones that are new take so many times as long as before, and are so many times as frequent.
   */
  private static final int RISE = 5;

  /** Consecutive durations. */
  private record Block(
      Instant firstSlow, long count, double seconds, long slow, double slowSeconds) {
    static final Block EMPTY = new Block(Instant.MAX, 0, 0, 0, 0);

    Block plus(Block later) {
      return new Block(
          slow > 0 ? firstSlow : later.firstSlow,
          count + later.count,
          seconds + later.seconds,
          slow + later.slow,
          slowSeconds + later.slowSeconds);
    }

    double share() {
      return (double) slow / count;
    }

    /** The log-likelihood of its slow and fast ones at their observed share. */
    double likelihood() {
      return slow == 0 || slow == count
          ? 0
          : slow * Math.log(share()) + (count - slow) * Math.log(1 - share());
    }
  }

  private final List<Block> blocks = new ArrayList<>();
  private long blockSize = 1;
  private long fastSince;
  private Instant lastSlow = Instant.EPOCH;
  private String text = "";

  void add(Instant at, double seconds, String said) {
    boolean slow = seconds >= SLOW;
    Block one = new Block(at, 1, seconds, slow ? 1 : 0, slow ? seconds : 0);
    blocks.add(
        blocks.isEmpty() || blocks.getLast().count() >= blockSize
            ? one
            : blocks.removeLast().plus(one));
    if (blocks.size() == BLOCKS) {
      for (int i = 0; i < BLOCKS / 2; i++) {
        blocks.set(i, blocks.get(i).plus(blocks.remove(i + 1)));
      }
      blockSize *= 2;
    }
    fastSince = slow ? 0 : fastSince + 1;
    if (slow) {
      lastSlow = at;
      text = said;
    }
  }

  /** Absent unless at least two were slow. */
  Optional<LogEvent> event(boolean ofRoute) {
    Block all = sum(0, blocks.size());
    if (all.slow() < 2) {
      return Optional.empty();
    }
    int onset = onset(all);
    Block before = sum(0, onset);
    Block after = sum(onset, blocks.size());
    long fastMeanwhile = after.count() - after.slow() - fastSince;
    Slowness slowness =
        new Slowness(
            ofRoute,
            after.slowSeconds() / after.slow(),
            onset == 0 ? Optional.empty() : Optional.of(before.seconds() / before.count()),
            after.count() - fastSince,
            fastSince >= Outages.TELLING + 4 * fastMeanwhile / after.slow());
    return Optional.of(
        new LogEvent(
                lastSlow,
                LogDigest.shown(text),
                "",
                LogLevel.INFO,
                after.firstSlow(),
                after.slow(),
                onset > 0,
                Optional.empty())
            .with(slowness));
  }

  /** The block with which it became slow; 0 if it has not changed. */
  private int onset(Block all) {
    int onset = 0;
    double best = all.likelihood() + 2 * Occurrences.CONVINCING;
    for (int i = 1; i < blocks.size(); i++) {
      Block before = sum(0, i);
      Block after = sum(i, blocks.size());
      double split = before.likelihood() + after.likelihood();
      if (split > best
          && before.count() >= BASELINE
          && after.share() > RISE * before.share()
          && after.slowSeconds() / after.slow() >= RISE * before.seconds() / before.count()) {
        best = split;
        onset = i;
      }
    }
    return onset;
  }

  private Block sum(int from, int to) {
    return blocks.subList(from, to).stream().reduce(Block.EMPTY, Block::plus);
  }
}
