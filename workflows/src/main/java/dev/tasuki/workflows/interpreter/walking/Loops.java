package dev.tasuki.workflows.interpreter.walking;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.AlteredInputs;
import dev.tasuki.workflows.interpreter.context.LoopItems;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.Walk;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a loop's items wave by wave with limited concurrency, and starts no more after too many have
 * failed.
 */
final class Loops {
  private final Run run;
  private final StepLists lists;

  Loops(Run run, StepLists lists) {
    this.run = run;
    this.lists = lists;
  }

  void enter(Node node, Step.Loop loop) {
    try {
      boolean begun = node.children.stream().anyMatch(item -> run.step(item).inside.entered());
      if (begun) {
        return;
      }
      new AlteredInputs(run).checkLoop(node, loop);
      List<Object> items = LoopItems.evaluate(run, node, loop);
      if (items.size() > loop.max()) {
        run.ends.fail(
            node,
            RunbookError.VALUE_OUT_OF_BOUNDS,
            Text.of("loop.too-many-items", items.size(), loop.max()),
            StepState.FAILED);
        return;
      }
      LoopItems.requireDistinct(run, node, items);
      LoopItems.set(run, node, items);
      run.step(node)
          .say(
              items.isEmpty()
                  ? Text.of("loop.empty-list")
                  : Text.of("loop.item-count", items.size()));
    } catch (RunbookException e) {
      run.ends.fail(node, e);
    }
  }

  /** Advances the items, and returns whether all have ended without failing the loop. */
  boolean advance(Node node, Walk walk) {
    Step.Loop loop = (Step.Loop) node.step;
    // The second pass lets earlier items take a slot that a later one has just freed.
    for (int pass = 0; pass < 2 || beginsWave(node, loop); pass++) {
      skipEndedItems(node);
      int end = endOfWave(node, loop);
      for (int i = run.step(node).inside.cursor(); i < end; i++) {
        Node item = node.children.get(i);
        turn(node, loop, item, walk);
        if (run.step(node).over() || !run.goesOn(node)) {
          return false;
        }
        if (!run.step(item).inside.entered()) {
          // Whatever blocks this item also blocks the later ones.
          break;
        }
      }
    }
    skipEndedItems(node);
    int over = run.step(node).inside.cursor();
    if (over == node.children.size()) {
      return lists.survives(node);
    }
    boolean begunOver = !run.step(node.children.get(over)).inside.entered();
    return begunOver && bad(node) >= loop.stopAfter() && stopped(node);
  }

  /** The index after the last item of the wave at the cursor. */
  private int endOfWave(Node node, Step.Loop loop) {
    int end = 0;
    for (int size : loop.waveSizes(node.children.size())) {
      end += size;
      if (end > run.step(node).inside.cursor()) {
        break;
      }
    }
    return end;
  }

  /** Whether a wave has ended in the last pass, so that no later event would begin the next. */
  private boolean beginsWave(Node node, Step.Loop loop) {
    if (loop.waves().isEmpty()) {
      return false;
    }
    int end = endOfWave(node, loop);
    skipEndedItems(node);
    return end < endOfWave(node, loop);
  }

  /** Moves the cursor past the leading items that have ended, and counts their failures. */
  private void skipEndedItems(Node node) {
    StepMemory step = run.step(node);
    while (step.inside.cursor() < node.children.size()
        && run.step(node.children.get(step.inside.cursor())).over()) {
      if (wentWrong(node.children.get(step.inside.cursor()))) {
        step.loop.countBadItem();
      }
      step.inside.advance();
    }
  }

  private boolean stopped(Node node) {
    long left = node.children.stream().filter(item -> !run.step(item).inside.entered()).count();
    run.leaveInside(node);
    run.step(node).reportError(RunbookError.STEP_STOPPED);
    run.over(node, StepState.FAILED, Text.of("loop.stopped", bad(node), left));
    return false;
  }

  private void turn(Node node, Step.Loop loop, Node item, Walk walk) {
    StepMemory step = run.step(item);
    if (step.over()) {
      return;
    }
    boolean needsTurn =
        step.loop.parked()
            && (run.memory.follows(RuleChange.PARKED_ITEM_WAITS_FOR_ITS_TURN)
                || !run.tree.held(item));
    if (!step.inside.entered() || needsTurn) {
      boolean free = working(node) < loop.atMost();
      if (!free || (!step.inside.entered() && bad(node) >= loop.stopAfter())) {
        return;
      }
      step.inside.enter();
      step.loop.park(false);
    }
    walk.advance(item);
    step.loop.park(
        !step.over() && run.tree.held(item) && !run.busy(item) && !run.turns.keepsTurn(item));
  }

  /** Returns the started items from the cursor on, some of which may have ended. */
  private List<Node> open(Node node) {
    List<Node> open = new ArrayList<>();
    for (int i = run.step(node).inside.cursor(); i < node.children.size(); i++) {
      Node item = node.children.get(i);
      if (!run.step(item).inside.entered()) {
        break;
      }
      open.add(item);
    }
    return open;
  }

  /** Counts the items that occupy a slot. A parked item leaves its slot to others. */
  private long working(Node node) {
    int working = 0;
    for (Node item : node.children.subList(run.step(node).inside.cursor(), node.children.size())) {
      StepMemory step = run.step(item);
      if (!step.inside.entered()) {
        break;
      }
      if (!step.over() && !step.loop.parked()) {
        working++;
      }
    }
    return working;
  }

  /** Counts the items that have failed or are held. */
  private long bad(Node node) {
    return run.step(node).loop.badItems() + open(node).stream().filter(this::wentWrong).count();
  }

  private boolean wentWrong(Node item) {
    if (run.step(item).over() && run.step(item).loop.dropped().isPresent()) {
      return false;
    }
    return switch (run.scope.results().itemState(item)) {
      case FAILED, DENIED, UNKNOWN, HELD, TIMED_OUT -> true;
      case PENDING, WAITING, RUNNING, DONE, SKIPPED, NOT_RUN -> false;
    };
  }
}
