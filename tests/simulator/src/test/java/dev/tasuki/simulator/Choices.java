package dev.tasuki.simulator;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * Decides what happens at each point of a story, by a seed or as the story is written. A point has
 * a name such as {@code first c2 script.run #1}, which survives the removal of other steps.
 */
final class Choices {
  /** After this many, the faults stop, and people only answer in the usual way. */
  private static final int MOST_DEVIATIONS = 12;

  /** Much of the engine is reached only after one of these, so most seeds allow them. */
  private static final Set<Deviation> COMMON =
      Set.of(
          Fault.FAILS_HALFWAY,
          Fault.REFUSED,
          Fault.REQUEST_LATE,
          Fault.SCRIPT_SLOW,
          Fault.CALLS_SHARED,
          Fault.UNATTENDED,
          Command.RETRY_WITH_OTHER_INPUT,
          Command.PASS_FREEZE,
          Command.RETRY_FAILED,
          Command.SKIP_ITEM,
          Command.SKIP_WAITING_ITEM);

  private final Optional<SplittableRandom> random;
  private final Map<String, String> written;
  private final Set<Deviation> enabled = new HashSet<>();
  private final Map<String, Integer> visits = new HashMap<>();
  private final SequencedMap<String, String> made = new LinkedHashMap<>();
  private final Set<Deviation> drawn = new HashSet<>();
  private double intensity;
  private Predicate<String> filter = _ -> true;

  /**
   * The degree is from 1 to 12. It says how long an outage lasts, which host it hits, and so on.
   */
  record Choice<T extends Deviation>(T what, int degree) {}

  private Choices(Optional<SplittableRandom> random, Map<String, String> written) {
    this.random = random;
    this.written = written;
  }

  /** Each seed allows only some deviations, so that the same few often meet. */
  static Choices of(long seed) {
    return of(seed, _ -> true);
  }

  /** Makes only the choices that pass a filter, which gets {@code POINT=DEVIATION}. */
  static Choices of(long seed, Predicate<String> filter) {
    SplittableRandom random = new SplittableRandom(seed);
    Choices choices = new Choices(Optional.of(random), Map.of());
    choices.filter = filter;
    double share = random.nextDouble(0.15, 0.7);
    for (Deviation one : Deviation.all()) {
      // A rerun comes after the end, so it displaces nothing.
      if (one == Command.RERUN_FAILED
          || random.nextDouble() < (COMMON.contains(one) ? 0.8 : share)) {
        choices.enabled.add(one);
      }
    }
    choices.intensity = random.nextDouble(0.3, 1.6);
    return choices;
  }

  static Choices of(Map<String, String> written) {
    return new Choices(Optional.empty(), written);
  }

  <T extends Deviation> Optional<Choice<T>> at(String point, double chance, List<T> options) {
    int visit = visits.merge(point, 1, Integer::sum);
    Optional<Choice<T>> choice =
        random.isPresent()
            ? draw(random.get(), chance, options)
                .filter(it -> filter.test(point + "=" + it.what.word()))
            : read(point + " #" + visit, options);
    choice.ifPresent(it -> made.put(point + " #" + visit, it.what.word() + " " + it.degree));
    choice.ifPresent(it -> drawn.add(it.what));
    return choice;
  }

  private <T extends Deviation> Optional<Choice<T>> draw(
      SplittableRandom dice, double chance, List<T> options) {
    if (made.size() == MOST_DEVIATIONS || dice.nextDouble() >= chance * intensity) {
      return Optional.empty();
    }
    // What has happened once tends to happen again.
    boolean again = options.stream().anyMatch(drawn::contains) && dice.nextInt(3) == 0;
    List<T> allowed = options.stream().filter(again ? drawn::contains : enabled::contains).toList();
    return allowed.isEmpty()
        ? Optional.empty()
        : Optional.of(new Choice<>(allowed.get(dice.nextInt(allowed.size())), dice.nextInt(1, 13)));
  }

  private <T extends Deviation> Optional<Choice<T>> read(String point, List<T> options) {
    String[] words = written.getOrDefault(point, "").split(" ", 2);
    return options.stream()
        .filter(option -> option.word().equals(words[0]))
        .findFirst()
        .map(option -> new Choice<>(option, Integer.parseInt(words[1])));
  }

  SequencedMap<String, String> made() {
    return made;
  }
}
