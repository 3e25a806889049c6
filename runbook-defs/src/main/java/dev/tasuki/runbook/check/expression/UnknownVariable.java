package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.StepVisibility;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Explains why a variable is undefined or out of scope. */
public final class UnknownVariable {
  private static final List<String> ROOTS =
      List.of(
          "params", "steps", "state", "failure", "vars", "run", "target", "now", "result", "alert",
          "input");

  private final Subject subject;
  private final Scope scope;

  public UnknownVariable(Subject subject, Scope scope) {
    this.subject = subject;
    this.scope = scope;
  }

  /** A variable that is not there at all, or not there in this place. */
  Problem problem(Place place, String name) {
    Problem problem =
        Problem.error(RunbookError.REFERENCE_UNKNOWN, place, Text.of("variable.unknown", name));
    return hint(name).map(problem::withHint).orElse(problem);
  }

  private Optional<Text> hint(String name) {
    return switch (name) {
      case "alert" -> Optional.of(Text.of("variable.alert.hint"));
      case "result" -> Optional.of(Text.of("variable.result.hint"));
      case "input" -> Optional.of(Text.of("variable.input.hint"));
      case "now" -> Optional.of(Text.of("variable.now.hint"));
      case "params", "steps", "state", "failure", "vars", "run", "target" ->
          Optional.of(
              scope.reader().isPresent()
                  ? Text.of("variable.temporary.hint")
                  : Text.of("variable.trigger.hint"));
      default -> {
        if (subject.parameters(scope.frame()).stream().anyMatch(p -> p.name().equals(name))) {
          yield Optional.of(Text.of("write.quoted", "params." + name));
        }
        if (subject.program().names().step(name, scope.frame()).isPresent()) {
          yield Optional.of(Text.of("write.quoted", "steps." + name));
        }
        if (subject.program().names().variable(name, scope.frame()).isPresent()) {
          yield Optional.of(Text.of("write.quoted", "vars." + name));
        }
        if (loopOf(name).isPresent()) {
          yield Optional.of(Text.of("variable.item.hint", loopOf(name).get().name()));
        }
        List<String> known = new ArrayList<>(ROOTS);
        known.addAll(scope.items());
        yield NearestName.hint(name, known, Text.of("known.variables"));
      }
    };
  }

  private Optional<Step> loopOf(String item) {
    return subject.outline().placedSteps().stream()
        .map(PlacedStep::step)
        .filter(step -> step instanceof Step.Loop loop && loop.as().equals(item))
        .findFirst();
  }

  /** A variable that no step sets, or not before. */
  Problem variable(Place place, String name) {
    Optional<PlacedStep> set = subject.program().names().variable(name, scope.frame());
    if (set.isPresent()) {
      return unseen(place, Text.of("variable.unset", name), set.get());
    }
    Problem problem =
        Problem.error(RunbookError.REFERENCE_UNKNOWN, place, Text.of("variable.no-step", name));
    return NearestName.hint(
            name, subject.program().names().variablesOf(scope.frame()), Text.of("known.variables"))
        .map(problem::withHint)
        .orElse(problem);
  }

  /** A step that is not there, not yet there, or has nothing to read. */
  public Problem step(Place place, String root, String name) {
    Optional<PlacedStep> placed = subject.program().names().step(name, scope.frame());
    if (placed.isEmpty()) {
      Problem problem =
          Problem.error(RunbookError.REFERENCE_UNKNOWN, place, Text.of("step.unknown", name));
      return NearestName.hint(
              name, subject.program().names().stepsOf(scope.frame()), Text.of("known.steps"))
          .or(this::ofCaller)
          .map(problem::withHint)
          .orElse(problem);
    }
    boolean visible = scope.reader().filter(r -> r.visibility(placed.get()).visible()).isPresent();
    if (visible && root.equals("steps")) {
      return Problem.error(
              RunbookError.REFERENCE_UNKNOWN,
              place,
              Text.of("step.no-output", name, why(placed.get().step())))
          .withHint(Text.of("step.no-output.hint", "state." + name));
    }
    return unseen(place, Text.of("step.not-run", name), placed.get());
  }

  private Optional<Text> ofCaller() {
    return subject.kind() == FileKind.RUNBOOK
        ? Optional.empty()
        : Optional.of(Text.of("step.of-caller.hint", subject.kind().text()));
  }

  private static Text why(Step step) {
    return switch (step) {
      case Step.Group _, Step.Parallel _, Step.Choose _ -> Text.of("step.output.inside");
      case Step.Set _ -> Text.of("step.output.set");
      case Step.Block _ -> Text.of("step.output.block");

      case Step.Action _, Step.Run _, Step.Ask _, Step.Loop _ -> Text.of("step.output.here");
      case Step.Leaf _ -> Text.of("step.output.kind");
    };
  }

  private Problem unseen(Place place, Text message, PlacedStep placed) {
    Problem problem = Problem.error(RunbookError.REFERENCE_UNKNOWN, place, message);
    StepVisibility visibility =
        scope.reader().map(reader -> reader.visibility(placed)).orElse(StepVisibility.HIDDEN);
    return switch (visibility) {
      case BESIDE -> problem.withHint(Text.of("step.in-other-branch.hint"));
      case HIDDEN -> problem.withHint(hidden(placed));
      case LATER, SURE, MAYBE -> problem.withHint(Text.of("step.later.hint"));
    };
  }

  private static Text hidden(PlacedStep placed) {
    for (PlacedStep around : placed.outwards()) {
      if (around != placed && around.step() instanceof Step.Loop loop) {
        return Text.of(
            "step.in-loop.hint",
            loop.name(),
            "steps." + loop.name() + ".map(e, e.steps." + placed.step().name() + ")");
      }
    }
    return Outline.block(placed).isPresent()
        ? Text.of("step.in-block.hint")
        : Text.of("step.in-undo.hint");
  }
}
