package dev.tasuki.workflows.interpreter.walking;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.AlteredInputs;
import dev.tasuki.workflows.interpreter.context.LoopItems;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.Walk;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs a loop's steps for each item, with limited concurrency. No more items start after too many
 * have failed.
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
      boolean begun = node.children.stream().anyMatch(item -> run.step(item).entered);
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

  /** Whether every item that was begun has come to its end, and no other will be. */
  boolean advance(Node node, Walk walk) {
    Step.Loop loop = (Step.Loop) node.step;
    // Once more for those before an item that has just come to its end and left its place.
    for (int pass = 0; pass < 2; pass++) {
      pass(node);
      for (int i = run.step(node).cursor; i < node.children.size(); i++) {
        Node item = node.children.get(i);
        turn(node, loop, item, walk);
        if (run.step(node).over() || !run.goesOn(node)) {
          return false;
        }
        if (!run.step(item).entered) {
          // Whatever kept it from beginning keeps those behind it too.
          break;
        }
      }
    }
    pass(node);
    int over = run.step(node).cursor;
    if (over == node.children.size()) {
      return lists.survives(node);
    }
    boolean begunOver = !run.step(node.children.get(over)).entered;
    return begunOver && bad(node) >= loop.stopAfter() && stopped(node);
  }

  /** Items that are over, from the first on, are not looked at again. */
  private void pass(Node node) {
    StepMemory step = run.step(node);
    while (step.cursor < node.children.size() && run.step(node.children.get(step.cursor)).over()) {
      if (wentWrong(node.children.get(step.cursor))) {
        step.badItems++;
      }
      step.cursor++;
    }
  }

  private boolean stopped(Node node) {
    long left = node.children.stream().filter(item -> !run.step(item).entered).count();
    run.leaveInside(node);
    run.step(node).code = Optional.of(RunbookError.STEP_STOPPED);
    run.over(node, StepState.FAILED, Text.of("loop.stopped", bad(node), left));
    return false;
  }

  private void turn(Node node, Step.Loop loop, Node item, Walk walk) {
    StepMemory step = run.step(item);
    if (step.over()) {
      return;
    }
    if (!step.entered || (step.parked && !run.held(item))) {
      boolean free = working(node) < loop.atMost();
      if (!free || (!step.entered && bad(node) >= loop.stopAfter())) {
        return;
      }
      step.entered = true;
      step.parked = false;
    }
    walk.advance(item);
    step.parked = !step.over() && run.held(item) && !run.busy(item) && !run.turns.keepsTurn(item);
  }

  /** Those of the items that have begun and may not be over. */
  private List<Node> open(Node node) {
    List<Node> open = new ArrayList<>();
    for (int i = run.step(node).cursor; i < node.children.size(); i++) {
      Node item = node.children.get(i);
      if (!run.step(item).entered) {
        break;
      }
      open.add(item);
    }
    return open;
  }

  /** Items that are under way; one that waits for a person's order leaves its place to others. */
  private long working(Node node) {
    return open(node).stream().map(run::step).filter(item -> !item.over() && !item.parked).count();
  }

  /** Items that failed or are held. */
  private long bad(Node node) {
    return run.step(node).badItems + open(node).stream().filter(this::wentWrong).count();
  }

  private boolean wentWrong(Node item) {
    return switch (run.scope.results().itemState(item)) {
      case FAILED, DENIED, UNKNOWN, HELD, TIMED_OUT -> true;
      case PENDING, WAITING, RUNNING, DONE, SKIPPED, NOT_RUN -> false;
    };
  }
}
