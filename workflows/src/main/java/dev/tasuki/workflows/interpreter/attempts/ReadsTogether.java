package dev.tasuki.workflows.interpreter.attempts;

import dev.tasuki.protocol.activity.NextRead;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.runbook.outline.StepReads;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the reads that directly follow a read and do not depend on its answer, so that one activity
 * can do them all. It only predicts: each step still takes its turn, and gets such an answer only
 * if its call is exactly the predicted one.
 *
 * <p>A replay must predict the same, so other rules need a new {@link RuleChange}.
 */
final class ReadsTogether {

  private static final int MOST = 9;

  /** An action with a longer attempt timeout waits for something, so it is not batched. */
  private static final Duration QUICK = Duration.ofMinutes(1);

  private static final List<String> OF_STEPS = List.of("steps", "state", "failure");

  private final Run run;

  ReadsTogether(Run run) {
    this.run = run;
  }

  List<NextRead> after(Node first) {
    List<NextRead> reads = new ArrayList<>();
    if (!run.memory.follows(RuleChange.QUICK_READS_SHARE_AN_ACTIVITY)
        || run.dryRun.begun()
        || !leads(first)) {
      return reads;
    }
    SortedSet<String> unknown = new TreeSet<>(List.of("", first.step.name()));
    for (Node node : behind(first)) {
      if (reads.size() == MOST || node.part != first.part || !follows(node, unknown)) {
        break;
      }
      unknown.add(node.step.name());
      try {
        if (wanted(node)) {
          reads.add(read(node));
        }
      } catch (RunbookException e) {
        // The step reports this error when the run reaches it.
        break;
      }
    }
    return reads;
  }

  private static List<Node> behind(Node node) {
    List<Node> list =
        node.around()
            .filter(around -> !(around.step instanceof Step.Parallel))
            .map(around -> around.children)
            .orElse(List.of());
    int at = list.indexOf(node);
    return at < 0 ? List.of() : list.subList(at + 1, list.size());
  }

  /** Whether a read can start a batch: the next step must follow directly, on the same target. */
  private boolean leads(Node node) {
    Cover cover = node.step.cover();
    return quick(node) && cover.lastly().isEmpty() && cover.target().isEmpty();
  }

  private boolean follows(Node node, SortedSet<String> unknown) {
    return quick(node)
        && node.step.cover().equals(Cover.NONE)
        && run.step(node).phase() instanceof StepPhase.Idle
        && StepReads.of(node.step).stream().noneMatch(name -> notYetKnown(name, unknown));
  }

  private static boolean notYetKnown(Reference name, SortedSet<String> unknown) {
    return name.isOf("now")
        || (OF_STEPS.stream().anyMatch(name::isOf) && unknown.contains(name.name()));
  }

  private boolean quick(Node node) {
    return node.step instanceof Step.Action action
        && !run.tree.approvable(node)
        && !run.tree.detached(node)
        && !node.task()
        && action.until().isEmpty()
        && action.timeout().isEmpty()
        && run.facts(node).attempt().compareTo(QUICK) <= 0;
  }

  private boolean wanted(Node node) {
    return node.step.head().when().map(it -> Expressions.test(it, run.scope.of(node))).orElse(true);
  }

  private NextRead read(Node node) {
    Step.Action action = node.action();
    return new NextRead(
        action.action(),
        node.path,
        run.templates.inputs(node, action.with()),
        run.scope.keeping(node));
  }
}
