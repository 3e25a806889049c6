package dev.tasuki.runbook.check;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** Every step can run: none stands behind the end of the run or a condition that cannot hold. */
final class StepsReachable implements Rule {
  @Override
  public void check(Subject subject) {
    list(subject, subject.outline().whole());
    for (PlacedStep node : subject.written()) {
      list(subject, node);
      if (node.step().head().when().filter(when -> is(when, "false")).isPresent()) {
        subject.error(
            RunbookError.STEP_UNREACHABLE,
            subject.sources().place(node.step(), "when"),
            Text.of("unreachable.step"),
            Text.of("unreachable.step.hint"));
      }
      if (node.step() instanceof Step.Choose choose) {
        cases(subject, choose);
      }
    }
  }

  private static boolean is(Expression expression, String word) {
    return expression.text().strip().equals(word);
  }

  private static void cases(Subject subject, Step.Choose choose) {
    Optional<Step.Case> certain = Optional.empty();
    for (Step.Case one : choose.cases()) {
      if (certain.isPresent()) {
        subject.error(
            RunbookError.STEP_UNREACHABLE,
            subject.sources().place(one),
            Text.of("unreachable.later-case"),
            Text.of("unreachable.later-case.hint"));
      } else if (is(one.when(), "true")) {
        certain = Optional.of(one);
      } else if (is(one.when(), "false")) {
        subject.error(
            RunbookError.STEP_UNREACHABLE,
            subject.sources().place(one, "when"),
            Text.of("unreachable.case"),
            Text.of("unreachable.case.hint"));
      }
    }
    if (certain.isPresent() && !choose.otherwise().isEmpty()) {
      subject.error(
          RunbookError.STEP_UNREACHABLE,
          subject.sources().keyPlace(choose, "otherwise"),
          Text.of("unreachable.otherwise"),
          Text.of("unreachable.otherwise.hint"));
    }
  }

  private static void list(Subject subject, PlacedStep around) {
    for (Slot.Kind kind : Slot.Kind.values()) {
      List<PlacedStep> inside = around.inside(kind);
      for (int i = 0; i + 1 < inside.size(); i++) {
        PlacedStep one = inside.get(i);
        PlacedStep next = inside.get(i + 1);
        boolean oneList = one.slot().equals(next.slot());
        if (oneList && written(around) && ends(one)) {
          subject.error(
              RunbookError.STEP_UNREACHABLE,
              subject.sources().place(next.step()),
              Text.of("unreachable.after-end", name(subject, one.step())),
              Text.of("unreachable.after-end.hint"));
          break;
        }
      }
    }
  }

  private static Text name(Subject subject, Step step) {
    return step.head().named()
        ? Text.of("unreachable.before", step.name())
        : Text.of("unreachable.line", subject.sources().place(step).line());
  }

  private static boolean written(PlacedStep around) {
    return !(around.step() instanceof Step.Block);
  }

  /** Whether the run ends there in any case. */
  private static boolean ends(PlacedStep placed) {
    if (placed.step().head().when().isPresent()) {
      return false;
    }
    return switch (placed.step()) {
      case Step.Finish _ -> true;
      case Step.Assert assertion -> is(assertion.condition(), "false");
      case Step.Group _, Step.Parallel _, Step.Block _ ->
          !placed.mayNotRun()
              && placed.inside(Slot.Kind.BODY).stream().anyMatch(StepsReachable::ends);
      case Step.Choose choose -> !placed.mayNotRun() && allEnd(placed, choose.cases().size());
      case Step.Leaf _, Step.Loop _ -> false;
    };
  }

  private static boolean allEnd(PlacedStep choose, int otherwise) {
    for (int part = 0; part <= otherwise; part++) {
      int one = part;
      boolean ends =
          choose.inside(Slot.Kind.BODY).stream()
              .filter(placed -> placed.slot().part() == one)
              .anyMatch(StepsReachable::ends);
      if (!ends) {
        return false;
      }
    }
    return true;
  }
}
