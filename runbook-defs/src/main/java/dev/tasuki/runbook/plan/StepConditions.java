package dev.tasuki.runbook.plan;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * When a step is reached, as far as that is known before the run.
 *
 * @param open the conditions that only the run can decide, in words, the outermost first
 * @param ruledOut whether the parameters alone keep the run from reaching it
 */
public record StepConditions(List<String> open, boolean ruledOut) {
  private static final StepConditions NONE = new StepConditions(List.of(), false);
  private static final StepConditions NEVER = new StepConditions(List.of(), true);

  public StepConditions {
    open = List.copyOf(open);
  }

  public static StepConditions of(PlacedStep step, KnownText known) {
    StepConditions all = NONE;
    for (PlacedStep placed : step.outwards().reversed()) {
      KnownText scope = known.at(placed);
      Optional<PlacedStep> around =
          placed.around().filter(_ -> placed.slot().kind() == Slot.Kind.BODY);
      if (around.isPresent() && around.get().step() instanceof Step.Choose choose) {
        all = all.and(ofBranch(choose.cases(), placed.slot().part(), scope));
      }
      all = all.and(placed.step().head().when().map(when -> ofCondition(when, scope)).orElse(NONE));
    }
    return all;
  }

  private static StepConditions ofBranch(List<Step.Case> cases, int branch, KnownText scope) {
    List<Optional<Boolean>> earlier =
        cases.stream().limit(branch).map(one -> scope.decided(one.when())).toList();
    if (earlier.contains(Optional.of(true))) {
      return NEVER;
    }
    if (branch < cases.size()) {
      return ofCondition(cases.get(branch).when(), scope);
    }
    return earlier.contains(Optional.<Boolean>empty())
        ? new StepConditions(List.of(scope.otherwise()), false)
        : NONE;
  }

  private static StepConditions ofCondition(Expression condition, KnownText scope) {
    Optional<Boolean> holds = scope.decided(condition);
    return holds.orElse(false)
        ? NONE
        : new StepConditions(List.of(scope.when(condition)), holds.isPresent());
  }

  private StepConditions and(StepConditions inner) {
    return new StepConditions(
        Stream.concat(open.stream(), inner.open.stream()).distinct().toList(),
        ruledOut || inner.ruledOut);
  }
}
