package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.SystemChanges;
import dev.tasuki.workflows.interpreter.state.LoopMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the skipped or failed work that a run has continued without. */
record MissedSteps(Run run, ItemStates states) {
  private static final int MOST_NAMED = 5;

  MissedSteps(Run run) {
    this(run, new ItemStates(run));
  }

  /** Describes the missing work, if any, and for a loop how many items are complete. */
  Optional<Text> inWords() {
    Map<Node, Map<Node, Node>> byLoop = new LinkedHashMap<>();
    for (Node node : run.tree.body()) {
      if (isMissed(node)) {
        Optional<Node> item = node.outwards().reversed().stream().filter(Node::item).findFirst();
        byLoop
            .computeIfAbsent(item.flatMap(Node::around).orElse(node), _ -> new LinkedHashMap<>())
            .putIfAbsent(item.orElse(node), node);
      }
    }
    List<Text> parts = new ArrayList<>();
    byLoop.forEach((node, missed) ->
        parts.add(
            node.step instanceof Step.Loop && !node.children.isEmpty()
                ? ofLoop(node, missed)
                : why(node, node)));
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of(Text.sentences(ShortList.ofTexts(parts, MOST_NAMED)));
  }

  private Text ofLoop(Node loop, Map<Node, Node> missed) {
    long done =
        loop.children.stream()
            .filter(it -> run.step(it).state() == StepState.DONE && !missed.containsKey(it))
            .count();
    List<Text> reasons =
        missed.entrySet().stream().map(it -> why(it.getKey(), it.getValue())).toList();
    return Text.of("result.items", run.templates.label(loop), done, loop.children.size())
        .then(Text.sentences(ShortList.ofTexts(reasons, MOST_NAMED)));
  }

  private Text why(Node named, Node node) {
    StepMemory step = run.step(node);
    String item = named.item() ? run.templates.itemName(named) : "";
    // Without quotes, "3 failed" would read as a count.
    String shown = item.matches("[0-9]+") ? '"' + item + '"' : item;
    Text name =
        item.isEmpty()
            ? Text.of("result.step", run.templates.label(named))
            : Text.literal(Run.cut(shown, 80));
    if (step.holds.skippedBy().isPresent()) {
      boolean frozen = step.error().equals(Optional.of(RunbookError.FROZEN));
      return Text.of(
          frozen || run.dropped.isSkippedBeforeItsTurn(node)
              ? "result.skipped"
              : "result.failed-and-skipped",
          name,
          step.holds.skippedBy().get());
    }
    if (!item.isEmpty() && states.of(named).state() == ItemState.UNREACHABLE) {
      return Text.of("result.unreachable", name);
    }
    return switch (step.state()) {
      case DENIED -> Text.of("result.denied", name);
      case FAILED, TIMED_OUT -> Text.of("result.failed", name);
      default -> Text.of("result.unfinished", name);
    };
  }

  /** A {@code finish} accounts for tolerated failures, except those of scripts in a loop. */
  private boolean isMissed(Node node) {
    StepMemory step = run.step(node);
    if (step.holds.skippedBy().isPresent() && step.state() == StepState.SKIPPED) {
      return !(node.step instanceof Step.Action && run.facts(node).onlyNotifies())
          || run.dropped.around(node).isPresent();
    }
    if (step.loop.dropped().equals(Optional.of(LoopMemory.Dropped.TOLERATED))
        || run.dropped.isSkippedBeforeItsTurn(node)) {
      return true;
    }
    if (step.child.incomplete()) {
      return true;
    }
    if (!step.state().bad() || step.error().equals(Optional.of(RunbookError.TARGET_UNCONFIGURED))) {
      return false;
    }
    return run.memory.report.outputs().isPresent()
        ? matters(node)
        : run.tree.detached(node) && node.outwards().stream().anyMatch(Node::item);
  }

  private boolean matters(Node node) {
    return SystemChanges.includes(run.runbook, node.step)
        || run.tree.detached(node)
        || node.step instanceof Step.Loop
        || node.children.stream().anyMatch(this::matters);
  }
}
