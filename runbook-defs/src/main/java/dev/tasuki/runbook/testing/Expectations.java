package dev.tasuki.runbook.testing;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.yaml.YamlNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What a test expects; what it does not name is not looked at, but for {@code failedRollbacks}.
 *
 * @param verified whether a run that is done has measured that the harm is gone
 * @param ran paths of the changes that succeeded, in order
 * @param undone paths of the steps that were undone, in order
 * @param lastly the language's {@code finally}: paths of the steps of a {@code finally} that
 *     succeeded, in order
 * @param message a part of the run's last message
 * @param asked paths of the gates and forms that were put to users, in order
 * @param reads paths of the reads that answered, in order, each once
 * @param failedRollbacks paths of the steps whose undo failed
 * @param outputs name → value, only those named
 * @param states path → state's word, only those named
 * @param within how long the run takes at most, by its own clock
 * @param inputs path of an action → the inputs that it was last called with, only those named
 * @param starts what an alert starts: where, how far it goes, and with which parameters, only those
 *     named; or {@code false} for nothing
 * @param proposes the last runbook that the run proposes, in the same way
 */
public record Expectations(
    Optional<Wanted<RunState>> outcome,
    Optional<Wanted<Boolean>> verified,
    Optional<Wanted<List<String>>> ran,
    Optional<Wanted<List<String>>> undone,
    Optional<Wanted<List<String>>> lastly,
    Optional<Wanted<String>> message,
    Optional<Wanted<List<String>>> asked,
    Optional<Wanted<List<String>>> reads,
    Wanted<List<String>> failedRollbacks,
    SortedMap<String, Wanted<YamlNode>> outputs,
    SortedMap<String, Wanted<String>> states,
    Optional<Wanted<Duration>> within,
    SortedMap<String, Wanted<YamlNode>> inputs,
    Optional<Wanted<YamlNode>> starts,
    Optional<Wanted<YamlNode>> proposes) {

  /** An expected value and its position in the test file. */
  public record Wanted<T>(T value, Place place) {}
}
