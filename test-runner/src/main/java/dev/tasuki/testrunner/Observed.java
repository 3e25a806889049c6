package dev.tasuki.testrunner;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What a case came to.
 *
 * @param view as it was last seen; absent if the run could not begin
 * @param message that the run ended with
 * @param took by the run's own clock
 * @param failures what fails the case, whatever it expects
 * @param inputs path of an action → what it was last called with
 * @param times path of an action → when it first succeeded
 */
public record Observed(
    Optional<RunView> view,
    String message,
    List<String> ran,
    List<String> undone,
    List<String> lastly,
    List<String> asked,
    List<String> reads,
    List<String> failedRollbacks,
    SortedMap<String, Object> outputs,
    Duration took,
    List<Text> failures,
    SortedMap<String, SortedMap<String, Object>> inputs,
    SortedMap<String, Instant> times) {

  /** Whether these lists of paths differ at most in the order of steps that ran at one moment. */
  public boolean inSameOrder(List<String> expected, List<String> actual) {
    return expected.stream().sorted().toList().equals(actual.stream().sorted().toList())
        && moments(expected).equals(moments(actual));
  }

  private List<String> moments(List<String> paths) {
    return paths.stream().map(path -> Objects.toString(times.get(path), path)).toList();
  }
}
