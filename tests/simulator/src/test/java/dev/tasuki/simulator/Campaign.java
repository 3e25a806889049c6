package dev.tasuki.simulator;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Plays the stories of many seeds, and counts what happened in them. Thread-safe. */
final class Campaign {
  /** Checking runbooks costs more than playing them, so this many seeds in a row share theirs. */
  static final int SEEDS_OF_A_PLAN = 10;

  private final Multiset<List<Deviation>> pairs = HashMultiset.create();
  private long stories;
  private long runs;
  private long effects;
  private long faults;
  private long commands;

  static Play play(long seed) {
    return Play.of(RandomRunbooks.of(seed / SEEDS_OF_A_PLAN), Choices.of(seed));
  }

  /** Fails with the seed and the shrunken story of the first violation. */
  void playPlan(long number) {
    Plan plan = RandomRunbooks.of(number);
    for (long seed = number * SEEDS_OF_A_PLAN; seed < (number + 1) * SEEDS_OF_A_PLAN; seed++) {
      Play play = Play.of(plan, Choices.of(seed));
      if (play.violation().isPresent()) {
        throw new AssertionError(
            "Seed %d breaks an invariant. Its shortest story is:%n%s"
                .formatted(seed, Shrinker.shrink(play).report()));
      }
      count(play);
    }
  }

  /** A pair counts if the command came after the fault, in the same story. */
  private synchronized void count(Play play) {
    stories++;
    runs += play.temporal().runs.size();
    effects += play.scene().targets.effects.size();
    Set<Fault> before = EnumSet.noneOf(Fault.class);
    for (Deviation one : play.scene().occurred) {
      switch (one) {
        case Fault fault -> {
          faults++;
          before.add(fault);
        }
        case Command command -> {
          commands++;
          before.forEach(fault -> pairs.add(List.of(fault, command)));
        }
      }
    }
  }

  synchronized long runs() {
    return runs;
  }

  /** Every command can follow every fault. */
  synchronized List<List<Deviation>> pairsThatNeverOccurred() {
    return Lists.<Deviation>cartesianProduct(List.of(Fault.values()), List.of(Command.values()))
        .stream()
        .filter(pair -> !pairs.contains(pair))
        .toList();
  }

  synchronized List<Deviation> neverOccurred() {
    return Deviation.all().stream()
        .filter(one -> pairs.elementSet().stream().noneMatch(pair -> pair.contains(one)))
        .toList();
  }

  synchronized String summary() {
    return String.format(
        Locale.ROOT,
        "%d stories had %d runs. On average, a run had %.1f effects, %.1f faults and %.1f commands.",
        stories,
        runs,
        (double) effects / runs,
        (double) faults / runs,
        (double) commands / runs);
  }

  /** One line for each pair, the rarest first. */
  synchronized List<String> pairCounts() {
    return pairs.entrySet().stream()
        .map(it -> String.format(Locale.ROOT, "%7d %s", it.getCount(), it.getElement()))
        .sorted()
        .toList();
  }
}
