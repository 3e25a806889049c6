package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.signed.Rerun;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.workflows.interpreter.context.LeftOpenWarnings;
import dev.tasuki.workflows.interpreter.context.LoopItems;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the unfinished items, on which a run can be run again. */
record FailedItems(Run run) {
  private static final int NAMED = 10;

  Rerun find() {
    ItemStates states = new ItemStates(run);
    List<Node> outermost =
        run.tree.body().stream()
            .filter(it -> it.item() && it.items().size() == 1 && hasBegun(loopOf(it)))
            .toList();
    Optional<Rerun> before = run.start.body().rerun();
    SortedSet<String> unknown = new TreeSet<>(before.map(Rerun::unknown).orElse(List.of()));
    outermost.stream()
        .filter(it -> isInDoubt(states.of(it).state()))
        .forEach(it -> unknown.add(key(it)));
    SortedMap<String, List<String>> loops = new TreeMap<>();
    SortedSet<String> keys = new TreeSet<>();
    for (Node item : outermost) {
      if (states.of(item).state() != ItemState.DONE && !unknown.contains(key(item))) {
        loops
            .computeIfAbsent(LoopItems.nameInRerun(run, loopOf(item)), _ -> new ArrayList<>())
            .add(key(item));
        item.withInner().stream()
            .filter(it -> it.item() && states.of(it).state() != ItemState.DONE)
            .forEach(it -> keys.addAll(keys(it)));
      }
    }
    List<String> notBegun = new ArrayList<>();
    for (Node loop : run.tree.body()) {
      if (loop.step instanceof Step.Loop && loop.items().isEmpty() && !hasBegun(loop)) {
        String name = LoopItems.nameInRerun(run, loop);
        if (before.isPresent() && !before.get().notBegun().contains(name)) {
          // This run was limited itself, and the loop still owes the items that it was given.
          keys.addAll(before.get().items());
        } else if (!hasForgotten()) {
          notBegun.add(name);
        }
      }
    }
    keys.removeAll(unknown);
    String id = run.reference.workflowId();
    Rerun taken =
        new Rerun(id, loops, List.copyOf(keys), List.of(), 0, List.copyOf(unknown), notBegun);
    List<String> ran = new ArrayList<>();
    outermost.stream()
        .filter(it -> keys.contains(key(it)))
        .forEach(it -> addRepeated(it, taken, ran));
    return new Rerun(
        id,
        loops,
        taken.items(),
        ran.subList(0, Math.min(ran.size(), NAMED)),
        ran.size(),
        taken.unknown(),
        notBegun);
  }

  private boolean hasBegun(Node loop) {
    return run.step(loop).inside.entered();
  }

  /**
   * An item was still at work when the run ended, or may have been in a lost part of its history.
   */
  private boolean isInDoubt(ItemState state) {
    return state == ItemState.UNKNOWN
        || state == ItemState.RUNNING
        || (state == ItemState.WAITING && hasForgotten());
  }

  private boolean hasForgotten() {
    return run.memory.leftOpen.warnings().containsKey(LeftOpenWarnings.FORGOTTEN);
  }

  /** Names the changes that have run inside this step, and that the new run would make again. */
  private void addRepeated(Node node, Rerun rerun, List<String> ran) {
    if (LoopItems.hasRun(run, node)) {
      ran.add(
          run.templates.nameOrPath(node.items().getFirst())
              + ": "
              + run.templates.shortLabel(node));
    }
    List<Node> inside = node.children;
    if (node.step instanceof Step.Loop) {
      List<Object> taken =
          rerun.select(
              LoopItems.valuesAround(run, node), run.step(node).loop.items().orElse(List.of()));
      inside = inside.stream().filter(it -> taken.contains(LoopItems.value(run, it))).toList();
    }
    inside.forEach(it -> addRepeated(it, rerun, ran));
  }

  private List<String> keys(Node item) {
    List<Object> around = LoopItems.valuesAround(run, loopOf(item));
    return around.isEmpty()
        ? List.of(key(item))
        : List.of(key(item), Rerun.key(around, LoopItems.value(run, item)));
  }

  private String key(Node item) {
    return Rerun.key(LoopItems.value(run, item));
  }

  private static Node loopOf(Node item) {
    return item.around().orElseThrow();
  }
}
