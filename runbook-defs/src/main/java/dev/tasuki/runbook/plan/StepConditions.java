package dev.tasuki.runbook.plan;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * When a step is reached, as far as that is known before the run.
 *
 * @param open the conditions that only the run can decide, by the titles of their groups and cases,
 *     the outermost first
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
      Optional<Template> title = placed.step().head().title().filter(_ -> !placed.equals(step));
      all =
          all.and(
              placed
                  .step()
                  .head()
                  .when()
                  .map(when -> ofCondition(when, title, scope))
                  .orElse(NONE));
    }
    return all;
  }

  /** What is said of a condition that has no title. */
  public static String untitled(Locale language) {
    return Text.of("planned.if").in(language);
  }

  /**
   * Joins conditions that must all hold, leaving out those that only repeat the start of another.
   */
  public static String allOf(List<String> conditions, Locale language) {
    return conditions.stream()
        .filter(one ->
            conditions.stream().noneMatch(other -> !other.equals(one) && other.startsWith(one)))
        .reduce((some, next) -> Text.of("planned.if.all", some, next).in(language))
        .orElse("");
  }

  private static StepConditions ofBranch(List<Step.Case> cases, int branch, KnownText scope) {
    List<Optional<Boolean>> earlier =
        cases.stream().limit(branch).map(one -> scope.decided(one.when())).toList();
    if (earlier.contains(Optional.of(true))) {
      return NEVER;
    }
    if (branch < cases.size()) {
      return ofCondition(cases.get(branch).when(), cases.get(branch).title(), scope);
    }
    return earlier.contains(Optional.<Boolean>empty())
        ? new StepConditions(List.of(Text.of("planned.if.otherwise").in(scope.language())), false)
        : NONE;
  }

  private static StepConditions ofCondition(
      Expression condition, Optional<Template> title, KnownText scope) {
    Optional<Boolean> holds = scope.decided(condition);
    return holds.orElse(false)
        ? NONE
        : new StepConditions(List.of(scope.when(condition, title)), holds.isPresent());
  }

  private StepConditions and(StepConditions inner) {
    return new StepConditions(
        Stream.concat(open.stream(), inner.open.stream()).distinct().toList(),
        ruledOut || inner.ruledOut);
  }
}
