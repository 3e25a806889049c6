package dev.tasuki.testrunner;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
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
    SortedMap<String, SortedMap<String, Object>> inputs) {}
