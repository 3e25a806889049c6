package dev.tasuki.workflows.interpreter.state;

import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.binding.Rebinding;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a step runs with: its inputs, its target, and what approvers saw of them. */
@JsonFields
public final class InputMemory {
  private SortedMap<String, Object> input = new TreeMap<>();
  private Alterations alteredInput = Alterations.NONE;
  private final List<Signed<CommandRecord>> changes = new ArrayList<>();
  private Optional<Target> target = Optional.empty();
  private Optional<SortedMap<String, Object>> facts = Optional.empty();
  private List<Text> effects = List.of();
  private List<BoundPart> reached = List.of();
  private List<Rebinding> rebound = List.of();
  private Optional<SortedMap<String, Object>> hint = Optional.empty();

  public SortedMap<String, Object> values() {
    return input;
  }

  public void bind(SortedMap<String, Object> values) {
    input = values;
  }

  /** The altered parts of a read's inputs, a loop's items, or a block's or run's parameters. */
  public Alterations altered() {
    return alteredInput;
  }

  public void markAltered(Alterations parts) {
    alteredInput = parts;
  }

  /** The commands that have replaced inputs, oldest first. */
  public List<Signed<CommandRecord>> replacements() {
    return List.copyOf(changes);
  }

  /** The latest value of each input that a responder has replaced. */
  public SortedMap<String, Object> replaced() {
    SortedMap<String, Object> replaced = new TreeMap<>();
    changes.forEach(order -> replaced.putAll(order.body().fields()));
    return replaced;
  }

  /** The inputs of the current try that come from a responder. */
  public SortedMap<String, Object> replacedInThisTry() {
    SortedMap<String, Object> replaced = new TreeMap<>(input);
    replaced.entrySet().removeIf(it -> !isFromResponder(it.getKey(), it.getValue()));
    return replaced;
  }

  private boolean isFromResponder(String name, Object value) {
    return changes.stream().anyMatch(order -> value.equals(order.body().fields().get(name)));
  }

  /** What was approved or reported for the old inputs does not hold for the new ones. */
  void replace(Signed<CommandRecord> order) {
    changes.add(order);
    facts = Optional.empty();
    effects = List.of();
    hint = Optional.empty();
  }

  /** Overrides the run's target for this step and the steps inside it. */
  public Optional<Target> target() {
    return target;
  }

  public void placeOn(Target known) {
    target = Optional.of(known);
  }

  /** The approved facts, which the handler compares with the target before it acts. */
  public Optional<SortedMap<String, Object>> facts() {
    return facts;
  }

  /** The previewed effects of the approved change; for display only. */
  public List<Text> effects() {
    return effects;
  }

  public void approve(SortedMap<String, Object> seen, List<Text> previewed) {
    facts = Optional.of(seen);
    effects = previewed;
  }

  /** The handler of an undo no longer compares the target with what its change has left. */
  public void forgetFacts() {
    facts = Optional.empty();
  }

  /** Everywhere that the step's attempts went, the latest last. */
  public List<BoundPart> reached() {
    return reached;
  }

  public void reach(List<BoundPart> parts) {
    reached =
        Stream.concat(reached.stream().filter(it -> !parts.contains(it)), parts.stream()).toList();
  }

  /** What a cleanup is held for, and an approver can accept. */
  public List<Rebinding> rebound() {
    return rebound;
  }

  public void rebound(List<Rebinding> differences) {
    rebound = differences;
  }

  /** The progress that an attempt has reported, from which the next one continues. */
  public Optional<SortedMap<String, Object>> hint() {
    return hint;
  }

  public void continueFrom(Optional<SortedMap<String, Object>> progress) {
    hint = progress;
  }
}
