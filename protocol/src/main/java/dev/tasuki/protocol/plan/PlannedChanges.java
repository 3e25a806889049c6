package dev.tasuki.protocol.plan;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.protocol.api.PlanAnswer.Change;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.plan.KnownText;
import dev.tasuki.runbook.plan.PlannedSteps;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;

/** The steps of a runbook that may change something, as a plan lists them. */
public final class PlannedChanges {
  private static final int LONGEST = 300;

  private final KnownText known;

  private PlannedChanges(KnownText known) {
    this.known = known;
  }

  /** In the order of the file. */
  public static List<Change> of(PinnedRunbook runbook, KnownText known) {
    List<Change> changes = new ArrayList<>();
    for (PlacedStep placed : Outline.of(runbook.definition()).placedSteps()) {
      if (placed.step() instanceof Step.Action action && !placed.unwinding()) {
        ActionFacts facts = runbook.facts(action.action(), action.with());
        if (facts.risk().changes()) {
          changes.add(new PlannedChanges(known).change(placed, action, facts));
        }
      }
    }
    return changes;
  }

  private Change change(PlacedStep placed, Step.Action action, ActionFacts facts) {
    Text undo = undo(action, facts);
    return new Change(
        action.name(),
        action
            .head()
            .title()
            .map(title -> shown(placed, title))
            .or(action::awsOperation)
            .orElseGet(
                () -> StepHeading.untitled(action.kind(), action.action(), known.language())),
        action.action(),
        PlannedSteps.risk(action, facts).word(),
        placed.gated().flatMap(gated -> gated.step().gate().map(gate -> shown(gated, gate.ask()))),
        undo.english(),
        undo,
        known.conditions(placed));
  }

  private static Text undo(Step.Action action, ActionFacts facts) {
    if (action.undo().isPresent()) {
      return switch (action.undo().get()) {
        case Undo.None none -> Text.of("none", TerminalText.line(none.why(), LONGEST));
        case Undo.BySteps steps ->
            Text.literal(
                String.join(
                    ", ",
                    steps.steps().stream()
                        .filter(
                            step ->
                                step.head().named()
                                    || !(step instanceof Step.Assert || step instanceof Step.Set))
                        .map(PlannedChanges::name)
                        .toList()));
      };
    }
    return switch (facts.inverse()) {
      case Inverse.ByAction inverse -> Text.literal(inverse.action());
      case Inverse.NotNeeded reason ->
          Text.of("none", Text.unkeyed(TerminalText.line(reason.why(), LONGEST)));
      case Inverse.Unknown _ -> Text.of("none.2");
    };
  }

  private static String name(Step step) {
    return !step.head().named() && step instanceof Step.Action action
        ? action.action()
        : step.name();
  }

  private String shown(PlacedStep step, Template template) {
    return known.at(step).of(template);
  }
}
