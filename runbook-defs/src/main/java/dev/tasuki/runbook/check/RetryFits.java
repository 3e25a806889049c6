package dev.tasuki.runbook.check;

import dev.tasuki.runbook.check.expression.UnknownVariable;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Until;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.StepReads;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import java.util.Optional;

/**
 * Checks that {@code retry-from} names an earlier change that is not in a finished group. Warns if
 * a step gives up on a change without naming one.
 */
final class RetryFits implements Rule {
  @Override
  public void check(Subject subject) {
    for (PlacedStep node : subject.written()) {
      if (node.step() instanceof Step.Action action) {
        action.until().flatMap(Until::retryFrom).ifPresent(id -> check(subject, node, id));
        if (action.until().filter(RetryFits::onlyReads).isPresent()) {
          given(subject, node);
        }
      }
    }
  }

  private static boolean onlyReads(Until until) {
    return until.giveUp().isPresent() && until.retryFrom().isEmpty();
  }

  /**
   * Warns if the read's inputs use a change's result, which means that the read waits for that
   * change to end.
   */
  private static void given(Subject subject, PlacedStep read) {
    StepReads.of(read.step()).stream()
        .filter(reference -> reference.root().equals("steps"))
        .flatMap(reference ->
            subject.program().names().step(reference.name(), Outline.block(read)).stream())
        .filter(change -> subject.lasts(change.step()))
        .filter(change -> change.around().filter(read::within).isPresent())
        .findFirst()
        .ifPresent(change ->
            subject.warning(
                RunbookError.STEP_UNREACHABLE,
                subject.sources().place(read.step(), "give-up"),
                Text.of("retry.only-reads", change.step().name()),
                Text.of("retry.only-reads.hint", change.step().name())));
  }

  private static void check(Subject subject, PlacedStep read, String id) {
    Place place = subject.sources().place(read.step(), "retry-from");
    Optional<PlacedStep> change =
        subject
            .program()
            .names()
            .step(id, Outline.block(read))
            .filter(step -> Outline.visibility(step, read).visible());
    if (change.isEmpty()) {
      subject.add(new UnknownVariable(subject, subject.scopes().of(read)).step(place, "steps", id));
    } else if (!subject.lasts(change.get().step())) {
      subject.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          place,
          Text.of("retry.changes-nothing", id),
          Text.of("retry.changes-nothing.hint"));
    } else if (!change.get().around().filter(read::within).isPresent()) {
      subject.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          place,
          Text.of("retry.group-over", id),
          Text.of("retry.group-over.hint"));
    }
  }
}
