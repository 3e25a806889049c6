package dev.tasuki.workflows.run;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.json.PackedJson;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.payload.TasukiData;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How a run ended: the workflow's result.
 *
 * @param outputs name → value; empty unless the body reached its end
 * @param left paths of the changes that could be taken back and were not
 * @param altered the parts of the outputs that come from altered results
 * @param caveat see {@link RunState#shown}
 * @param doubt as in {@link RunOrder.Finish}
 * @param packedView the last view of a run with a long loop, which would take long to replay
 * @param packedObjects the names of its hosts and objects, so that a search need not replay it
 */
public record RunOutcome(
    RunState outcome,
    @WithEnglish(value = "message", stored = true) Text messageText,
    SortedMap<String, Object> outputs,
    List<String> left,
    Optional<Alterations> altered,
    Optional<String> caveat,
    Optional<Text> doubt,
    Optional<String> packedView,
    Optional<String> packedObjects) {
  /** A longer one would make the end of a run wait for the payload store. */
  private static final int LONGEST_VIEW = 40_000;

  private static final int LONGEST_OBJECTS = 16_000;

  public RunOutcome {
    outputs = Collections.unmodifiableSortedMap(new TreeMap<>(outputs));
    left = List.copyOf(left);
  }

  /** An end without outputs that leaves nothing. */
  public RunOutcome(RunState outcome, Text message) {
    this(
        outcome,
        message,
        new TreeMap<>(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  public static RunOutcome of(RunOrder.Finish finish) {
    return new RunOutcome(
        finish.outcome(),
        finish.message(),
        finish.outputs(),
        finish.left(),
        finish.alteredOutputs().ifAny(),
        finish.caveat(),
        finish.doubt(),
        Optional.empty(),
        Optional.empty());
  }

  RunOutcome withLastView(RunView folded) {
    if (folded.leftOut().isEmpty() || !TasukiData.fitsWhole(folded)) {
      return this;
    }
    String packed = PackedJson.of(folded);
    return packed.length() > LONGEST_VIEW
        ? this
        : new RunOutcome(
            outcome,
            messageText,
            outputs,
            left,
            altered,
            caveat,
            doubt,
            Optional.of(packed),
            packedObjects);
  }

  RunOutcome withObjects(List<String> names) {
    Optional<String> packed =
        Optional.of(PackedJson.of(names)).filter(it -> it.length() <= LONGEST_OBJECTS);
    return new RunOutcome(
        outcome, messageText, outputs, left, altered, caveat, doubt, packedView, packed);
  }

  /** The names of the run's hosts and objects, if it has left them. */
  public Optional<List<String>> objects() {
    return packedObjects.map(it -> List.of(PackedJson.unpack(it, String[].class)));
  }

  /** The folded view of the run, if it has left one. */
  public Optional<RunView> lastView() {
    return packedView.map(it -> PackedJson.unpack(it, RunView.class));
  }
}
