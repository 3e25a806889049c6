package dev.tasuki.runbook.check;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.Probe;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.message.Text;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A runbook that leaves out {@code target} calls nothing that needs one, even through a block. */
final class TargetNamed implements Rule {

  static boolean isLeftOut(Subject subject) {
    return subject.sources().node(subject.definition(), "target").isEmpty();
  }

  @Override
  public void check(Subject subject) {
    if (!isLeftOut(subject)) {
      return;
    }
    List<GuardUse> ofBody =
        Stream.concat(
                subject.definition().cover().guards().stream(),
                subject.definition().premise().stream())
            .toList();
    Stream.concat(actions(subject, subject.outline()), ofGuards(subject, ofBody))
        .<ActionContract<?, ?>>flatMap(name -> subject.catalogue().find(name).stream())
        .filter(contract -> contract.place() != TargetKind.NONE)
        // A cluster names its account, so it serves both kinds of action.
        .min(Comparator.comparing(contract -> contract.place() != TargetKind.CLUSTER))
        .ifPresent(
            contract ->
                subject.error(
                    RunbookError.KEY_MISSING,
                    subject.sources().place(subject.definition(), "runbook"),
                    Text.of("target.left-out", contract.name(), contract.place().text()),
                    Text.of("target.left-out.hint", contract.place().word())));
  }

  /** The actions that work on the run's own target. */
  private static Stream<String> actions(Subject subject, Outline outline) {
    return outline.placedSteps().stream()
        .filter(it -> it.outwards().stream().allMatch(at -> at.step().cover().target().isEmpty()))
        .map(PlacedStep::step)
        .flatMap(
            step ->
                Stream.concat(
                    step instanceof Step.Action call
                        ? Stream.concat(
                            Stream.of(call.action()), call.probe().map(Probe::action).stream())
                        : Stream.empty(),
                    outline == subject.outline()
                        ? ofGuards(subject, step.cover().guards())
                        : Stream.empty()));
  }

  private static Stream<String> ofGuards(Subject subject, List<GuardUse> guards) {
    return guards.stream()
        .flatMap(use -> subject.program().others().guard(use.guard()).stream())
        .flatMap(guard -> actions(subject, Outline.of(guard)));
  }
}
