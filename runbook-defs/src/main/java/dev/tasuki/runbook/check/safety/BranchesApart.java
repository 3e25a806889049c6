package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.check.expression.Dependence;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks that concurrent branches do not change the same target. */
public final class BranchesApart implements Rule {
  /** Something that branches of one {@code parallel} could both do. */
  private record Meeting(PlacedStep parallel, String key) {}

  private record Branch(int part, PlacedStep first) {}

  @Override
  public void check(Subject subject) {
    Map<Meeting, Branch> changes = new HashMap<>();
    Map<Meeting, Branch> locks = new HashMap<>();
    for (PlacedStep node : subject.body()) {
      if (node.step() instanceof Step.Action action) {
        target(subject, action).ifPresent(key -> change(subject, changes, key, node));
      }
      for (Template lock : node.step().cover().allLocks()) {
        lock(subject, locks, lock.text(), node);
      }
      for (PlacedStep loop : node.outwards()) {
        if (loop.step() instanceof Step.Loop turns && loop != node && turns.atMost() > 1) {
          turns(subject, loop, node);
        }
      }
    }
  }

  /** The step of another branch of the innermost parallel that met the same key before. */
  private static Optional<PlacedStep> meet(Map<Meeting, Branch> met, String key, PlacedStep node) {
    Optional<PlacedStep> other = Optional.empty();
    PlacedStep inner = node;
    for (PlacedStep around : node.outwards().subList(1, node.outwards().size())) {
      if (around.step() instanceof Step.Parallel && !turnsInside(around, node)) {
        int part = inner.slot().part();
        Branch first = met.putIfAbsent(new Meeting(around, key), new Branch(part, node));
        if (first != null && first.part() != part && other.isEmpty()) {
          other = Optional.of(first.first());
        }
      }
      inner = around;
    }
    return other;
  }

  /**
   * The target of a change as it is written: the system, and the inputs that identify the object.
   */
  private static Optional<String> target(Subject subject, Step.Action action) {
    SortedMap<String, Object> named = targets(subject, action);
    if (named.isEmpty() || !subject.changes(action)) {
      return Optional.empty();
    }
    int dot = action.action().indexOf('.');
    Object kind = action.with().get("kind");
    String elsewhere = action.cover().target().map(Template::text).orElse("");
    return Optional.of(
        action.action().substring(0, Math.max(0, dot))
            + " "
            + (kind == null ? "" : kind)
            + named
            + elsewhere);
  }

  private static SortedMap<String, Object> targets(Subject subject, Step.Action action) {
    SortedMap<String, Object> named = new TreeMap<>();
    List<String> fields =
        subject
            .facts(action)
            .map(facts -> facts.schema())
            .map(ContractSchema::targetFields)
            .orElse(List.of());
    for (String field : fields) {
      Object value = action.with().get(field);
      if (value != null) {
        named.put(field, value);
      }
    }
    return named;
  }

  private static void change(
      Subject subject, Map<Meeting, Branch> met, String key, PlacedStep node) {
    meet(met, key, node)
        .ifPresent(other ->
            subject.error(
                RunbookError.BRANCHES_COLLIDE,
                subject.sources().place(node.step(), "action"),
                Text.of("branches.same-object", other.step().name(), node.step().name()),
                Text.of("branches.same-object.hint")));
  }

  private static void lock(
      Subject subject, Map<Meeting, Branch> met, String lock, PlacedStep node) {
    meet(met, lock, node)
        .ifPresent(other ->
            subject.error(
                RunbookError.BRANCHES_COLLIDE,
                subject.sources().keyPlace(node.step(), "lock"),
                Text.of("branches.same-lock", lock),
                Text.of("branches.same-lock.hint")));
  }

  /**
   * Whether the step is in a loop inside the {@code parallel}. Loop items in two branches can share
   * a name and still differ.
   */
  private static boolean turnsInside(PlacedStep parallel, PlacedStep node) {
    return Outline.loops(node).stream().anyMatch(loop -> loop != parallel && loop.within(parallel));
  }

  private static void turns(Subject subject, PlacedStep loop, PlacedStep node) {
    if (node.step() instanceof Step.Action action && subject.changes(action)) {
      SortedMap<String, Object> named = targets(subject, action);
      if (!named.isEmpty() && !Dependence.onTurns(subject.program(), named, node, loop)) {
        subject.error(
            RunbookError.BRANCHES_COLLIDE,
            subject.sources().place(action, "with"),
            Text.of("loop.same-object", loop.step().name(), node.step().name()),
            Text.of("loop.same-object.hint", String.join(", ", named.keySet())));
      }
    }
  }
}
