package dev.tasuki.runbook.check.safety;

import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.StepOrder;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.Objects;
import java.util.Optional;

/**
 * A node is cordoned before it is drained: what is evicted could come back, so that it is refused.
 */
public final class DrainsCordoned implements Rule {
  private static final String DRAIN = "kubernetes.drain-node";
  private static final String CORDON = "kubernetes.cordon";
  private static final String UNCORDON = "kubernetes.uncordon";
  private static final String NODE = "node";

  @Override
  public void check(Subject subject) {
    if (subject.hasErrors()) {
      return;
    }
    for (PlacedStep node : subject.body()) {
      if (node.step() instanceof Step.Action action
          && action.action().equals(DRAIN)
          && subject.body().stream()
              .filter(placed -> StepOrder.follows(node, placed))
              .noneMatch(placed ->
                  cordons(subject, placed.step(), action)
                      && !liftedBetween(subject, placed, node, action))
          // A runbook that reads the cordon state is assumed to have the node cordoned elsewhere.
          && !subject.answersRead().anywhere("unschedulable")) {
        subject.warning(
            RunbookError.STEP_UNREACHABLE,
            subject.sources().place(action, "action"),
            Text.of("drain.not-cordoned", action.name()),
            Text.of(
                "drain.not-cordoned.hint",
                "{ id: cordon, action: "
                    + CORDON
                    + ", with: { node: \""
                    + String.valueOf(action.with().get(NODE))
                    + "\" } }"));
      }
    }
  }

  private static boolean cordons(Subject subject, Step step, Step.Action drain) {
    return switch (step) {
      case Step.Action action ->
          (action.action().equals(CORDON) && mayBeSame(action, drain)) || writesNodes(action);
      case Step.Run run ->
          subject
              .program()
              .others()
              .runbook(run.runbook().text())
              .filter(DrainsCordoned::cordons)
              .isPresent();
      default -> false;
    };
  }

  private static boolean cordons(RunbookDefinition child) {
    return Outline.of(child).placedSteps().stream()
        .anyMatch(placed ->
            placed.step() instanceof Step.Action action
                && (action.action().equals(CORDON) || writesNodes(action)));
  }

  /** Whether the action patches or applies a Node, which can also cordon it. */
  private static boolean writesNodes(Step.Action action) {
    return Optional.ofNullable(action.with().get("kind")).filter("Node"::equals).isPresent()
        && (action.action().equals("kubernetes.patch")
            || action.action().equals("kubernetes.apply"));
  }

  /** Two names that are written out, or two parameters, are two nodes. */
  private static boolean mayBeSame(Step.Action cordon, Step.Action drain) {
    String one = String.valueOf(cordon.with().get(NODE));
    String other = String.valueOf(drain.with().get(NODE));
    boolean known = isKnown(one) && isKnown(other);
    return one.equals(other) || !known;
  }

  private static boolean isKnown(String node) {
    return !node.contains("${") || node.matches("\\$\\{\\s*params\\.\\w+\\s*}");
  }

  private static boolean liftedBetween(
      Subject subject, PlacedStep cordon, PlacedStep node, Step.Action drain) {
    return subject.body().stream()
        .anyMatch(placed ->
            placed.step() instanceof Step.Action action
                && action.action().equals(UNCORDON)
                && Objects.equals(action.with().get(NODE), drain.with().get(NODE))
                && !placed.mayNotRun()
                && !placed.unwinding()
                && StepOrder.follows(placed, cordon)
                && StepOrder.follows(node, placed));
  }
}
