package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.catalogue.Repeat;
import dev.tasuki.runs.binding.Binding;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.binding.Rebinding;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.InputMemory;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Says where the calls of a step may go, and remembers where its attempts went. */
public record CallBindings(Run run) {
  /**
   * The binding of a change or a script. A cleanup is also bound to where its changes went, and a
   * step with an unknown outcome to where its lost attempt went.
   *
   * @param approved the request that has passed for the step
   */
  Optional<Binding> of(Node node, Optional<GateMemory.Passage> approved) {
    if (!run.tree.changes(node) && !run.tree.detached(node)) {
      return Optional.empty();
    }
    StepMemory step = run.step(node);
    List<BoundPart> parts =
        new ArrayList<>(approved.map(GateMemory.Passage::bound).orElse(List.of()));
    List<Rebinding> accepted = new ArrayList<>();
    if (node.unwinding()) {
      node.origin
          .orElseThrow()
          .withInner()
          .forEach(it -> parts.addAll(run.step(it).inputs.reached()));
      accepted.addAll(run.memory.responders.accepted());
    }
    if (step.tries.unknown() && !isRepeatedBlindly(node)) {
      List<BoundPart> lost = latest(step.inputs.reached());
      Predicate<BoundPart> wasReached = part -> lost.stream().anyMatch(part::namesTheSame);
      parts.removeIf(wasReached.and(_ -> node.unwinding()));
      accepted.removeIf(it -> wasReached.test(it.before()));
      parts.addAll(lost);
    }
    String target = run.target(node).name();
    Object host = step.inputs.values().getOrDefault("host", "");
    parts.removeIf(
        it -> !it.target().equals(target) || (it.namesFile() && !it.host().equals(host)));
    boolean complete = approved.isPresent() && isBoundByItself(node);
    return parts.isEmpty() && !complete
        ? Optional.empty()
        : Optional.of(new Binding(parts.stream().distinct().toList(), complete, accepted));
  }

  /** Such a repeat does no harm at another place, and its undo asks about both. */
  private boolean isRepeatedBlindly(Node node) {
    return run.facts(node).repeat() == Repeat.SAFE
        && !run.tree.declared(node)
        && node.action().probe().isEmpty();
  }

  /** The undo of a shipped action goes where the action does, so a request does not look at it. */
  public boolean isBoundByItself(Node node) {
    return run.memory.follows(RuleChange.EVERY_STEP_IS_BOUND)
        && (node.role != Node.Role.INVERSE || run.tree.declared(node.origin.orElseThrow()));
  }

  private static List<BoundPart> latest(List<BoundPart> parts) {
    Map<BoundPart, BoundPart> byName = new LinkedHashMap<>();
    parts.forEach(part -> byName.put(part.withValue(""), part));
    return List.copyOf(byName.values());
  }

  /** Takes what a worker has said about the binding out of a failure, and returns the rest. */
  public CallFailure take(Node node, CallFailure failure) {
    SortedMap<String, Object> hint = new TreeMap<>(failure.hint().orElseGet(TreeMap::new));
    List<BoundPart> reached = removed(hint, Binding.REACHED, BoundPart.class);
    List<Rebinding> rebound = removed(hint, Rebinding.KEY, Rebinding.class);
    InputMemory inputs = run.step(node).inputs;
    inputs.rebound(rebound);
    if (!failure.untouched()) {
      inputs.reach(reached);
    }
    return reached.isEmpty() && rebound.isEmpty()
        ? failure
        : failure.withHint(Optional.of(hint).filter(it -> !it.isEmpty()));
  }

  private static <T> List<T> removed(Map<String, Object> hint, String key, Class<T> type) {
    return hint.remove(key) instanceof List<?> items
        ? items.stream().map(it -> Json.convert(it, type)).toList()
        : List.of();
  }
}
