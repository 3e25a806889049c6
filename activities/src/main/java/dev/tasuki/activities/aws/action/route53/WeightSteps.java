package dev.tasuki.activities.aws.action.route53;

import dev.tasuki.catalogue.aws.procedure.ShiftTraffic.Input;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The weights that a shift passes through. */
final class WeightSteps {
  private static final long MOST_WEIGHT = 255;
  private static final long WHOLE = 100;

  private WeightSteps() {}

  static void check(Input input) {
    if (!input.from().keySet().equals(input.to().keySet())
        || !serves(input.from())
        || !serves(input.to())) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID, Text.of("weights.invalid", input.from(), input.to()));
    }
    List<Long> steps = input.steps();
    if (!steps.equals(steps.stream().distinct().sorted().toList())
        || steps.getFirst() < 1
        || steps.getLast() != WHOLE) {
      throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("weights.steps", steps));
    }
  }

  /** Where all weights are 0, Route 53 answers with every record. */
  private static boolean serves(Map<String, Long> weights) {
    return weights.values().stream().allMatch(weight -> weight >= 0 && weight <= MOST_WEIGHT)
        && weights.values().stream().anyMatch(weight -> weight > 0);
  }

  /** Those that are still to be set. */
  static List<Map<String, Long>> after(Map<String, Long> present, Input input) {
    Stream<Map<String, Long>> steps =
        input.atOnce() && between(present, input)
            ? Stream.of(present, input.to())
            : Stream.concat(
                Stream.of(input.from()), input.steps().stream().map(percent -> at(percent, input)));
    List<Map<String, Long>> way = steps.filter(WeightSteps::serves).distinct().toList();
    if (!way.contains(present)) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("weights.changed", present, input.from(), input.to()));
    }
    return way.subList(way.indexOf(present) + 1, way.size());
  }

  private static boolean between(Map<String, Long> present, Input input) {
    return present.entrySet().stream()
        .allMatch(one ->
            (one.getValue() - input.from().getOrDefault(one.getKey(), 0L))
                    * (one.getValue() - input.to().getOrDefault(one.getKey(), 0L))
                <= 0);
  }

  private static Map<String, Long> at(long percent, Input input) {
    Map<String, Long> weights = new TreeMap<>(input.from());
    input
        .to()
        .forEach((set, weight) ->
            weights.merge(
                set,
                weight,
                (from, to) -> from + Math.round((to - from) * percent / (double) WHOLE)));
    return weights;
  }
}
