package dev.tasuki.cli.meaning;

import com.github.difflib.DiffUtils;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Finds the same step in two versions. A step without an id has a number that shifts when another
 * is inserted, and a step may be renamed, so those are found by what they do.
 */
final class StepPairs {
  private final Body before;
  private final Body after;
  private final Map<PlacedStep, PlacedStep> earlier = new LinkedHashMap<>();
  private final Set<PlacedStep> removed;

  StepPairs(Body before, Body after) {
    this.before = before;
    this.after = after;
    this.removed = new LinkedHashSet<>(before.steps());
    pair(this::byId);
    pair((_, placed) -> Optional.of(Trees.own(placed.step())));
    pair((_, placed) ->
        placed.step() instanceof Step.Action call
            ? Optional.of(List.of(call.action(), call.with()))
            : Optional.empty());
    pair((_, placed) -> Optional.of(Body.what(placed)));
  }

  private Optional<Object> byId(Body body, PlacedStep placed) {
    return placed.step().head().named() || placed.around().isEmpty()
        ? Optional.of(List.of(body.path(placed), placed.step().kind()))
        : Optional.empty();
  }

  /** Pairs the remaining steps that have the same key, in their order. */
  private void pair(BiFunction<Body, PlacedStep, Optional<Object>> key) {
    Map<Object, Deque<PlacedStep>> waiting = new HashMap<>();
    for (PlacedStep old : removed) {
      key.apply(before, old)
          .ifPresent(it -> waiting.computeIfAbsent(it, _ -> new ArrayDeque<>()).add(old));
    }
    for (PlacedStep now : added()) {
      key.apply(after, now)
          .map(waiting::get)
          .map(Deque::poll)
          .ifPresent(old -> {
            earlier.put(now, old);
            removed.remove(old);
          });
    }
  }

  /** The version in the base of a step of the working tree. */
  Optional<PlacedStep> earlier(PlacedStep now) {
    return Optional.ofNullable(earlier.get(now));
  }

  List<PlacedStep> added() {
    return after.steps().stream().filter(now -> !earlier.containsKey(now)).toList();
  }

  List<PlacedStep> removed() {
    return List.copyOf(removed);
  }

  /** The steps of the working tree that stand elsewhere than in the base. */
  Set<PlacedStep> moved() {
    List<PlacedStep> kept = after.steps().stream().filter(earlier::containsKey).toList();
    List<PlacedStep> asBefore =
        kept.stream()
            .sorted(Comparator.comparingInt(now -> earlier(now).orElseThrow().order()))
            .toList();
    Set<PlacedStep> moved = new HashSet<>();
    DiffUtils.diff(asBefore, kept)
        .getDeltas()
        .forEach(delta -> moved.addAll(delta.getTarget().getLines()));
    earlier.forEach((now, old) -> {
      boolean inBranch = now.around().filter(it -> it.step() instanceof Step.Parallel).isPresent();
      if (!now.around().flatMap(this::earlier).equals(old.around())
          || now.phase() != old.phase()
          || now.slot().kind() != old.slot().kind()
          || (!inBranch && now.slot().part() != old.slot().part())) {
        moved.add(now);
      }
    });
    return moved;
  }
}
