package dev.tasuki.runbook.check;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.Probe;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A runbook that leaves out {@code target} calls nothing that needs one, even through a block. */
final class TargetNamed implements Rule {

  /** On the author's machine, these programs would use the current context or profile. */
  private static final Pattern CLIENT = Pattern.compile("(?<![\\w.-])(kubectl|helm|aws)[ \\t]");

  static boolean isLeftOut(Subject subject) {
    return subject.sources().node(subject.definition(), "target").isEmpty();
  }

  @Override
  public void check(Subject subject) {
    if (!isLeftOut(subject)) {
      return;
    }
    Optional<Matcher> client =
        subject.outline().placedSteps().stream()
            .map(placed -> CLIENT.matcher(localScript(placed.step())))
            .filter(Matcher::find)
            .findFirst();
    List<GuardUse> ofBody =
        Stream.concat(
                subject.definition().cover().guards().stream(),
                subject.definition().premise().stream())
            .toList();
    Optional<ActionContract<?, ?>> action =
        Stream.concat(actions(subject, subject.outline()), ofGuards(subject, ofBody))
            .<ActionContract<?, ?>>flatMap(name -> subject.catalogue().find(name).stream())
            .filter(contract -> contract.place() != TargetKind.NONE)
            // A cluster names its account, so it serves both kinds of action.
            .min(Comparator.comparing(contract -> contract.place() != TargetKind.CLUSTER));
    Place place = subject.sources().place(subject.definition(), "runbook");
    if (action.isPresent()) {
      TargetKind kind = action.get().place();
      subject.error(
          RunbookError.KEY_MISSING,
          place,
          Text.of("target.left-out", action.get().name(), kind.text()),
          Text.of("target.left-out.hint", kind.word()));
    } else if (client.isPresent()) {
      String program = client.get().group(1);
      TargetKind kind = program.equals("aws") ? TargetKind.ACCOUNT : TargetKind.CLUSTER;
      subject.error(
          RunbookError.KEY_MISSING,
          place,
          Text.of("target.left-out.script", program),
          Text.of("target.left-out.script.hint", kind.word()));
    }
  }

  private static String localScript(Step step) {
    return step instanceof Step.Action call
            && ScriptRules.applyTo(call.action())
            && "local".equals(call.with().get("runner"))
        ? call.with().getOrDefault("script", "").toString()
        : "";
  }

  /** The actions that work on the run's own target. */
  private static Stream<String> actions(Subject subject, Outline outline) {
    return outline.placedSteps().stream()
        .filter(it -> it.outwards().stream().allMatch(at -> at.step().cover().target().isEmpty()))
        .map(PlacedStep::step)
        .flatMap(step ->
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
