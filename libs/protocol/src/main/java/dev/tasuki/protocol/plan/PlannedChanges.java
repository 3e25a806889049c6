package dev.tasuki.protocol.plan;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.protocol.api.PlanAnswer.Change;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.outline.ConnectionTests;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.plan.KnownText;
import dev.tasuki.runbook.plan.PlannedSteps;
import dev.tasuki.runbook.plan.StepConditions;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The steps of a runbook that may change something, as a plan lists them. */
public final class PlannedChanges {
  private static final int LONGEST = 300;

  private final PinnedRunbook runbook;
  private final KnownText known;

  private PlannedChanges(PinnedRunbook runbook, KnownText known) {
    this.runbook = runbook;
    this.known = known;
  }

  /** In the order of the file. */
  public static List<Change> of(PinnedRunbook runbook, KnownText known) {
    List<Change> changes = new ArrayList<>();
    for (PlacedStep placed : Outline.of(runbook.definition()).placedSteps()) {
      if (placed.step() instanceof Step.Action action && !placed.unwinding()) {
        ActionFacts facts = runbook.facts(action.action(), action.with());
        if (facts.risk().changes()) {
          changes.add(new PlannedChanges(runbook, known).change(placed, action, facts));
        }
      }
    }
    return changes;
  }

  private Change change(PlacedStep placed, Step.Action action, ActionFacts facts) {
    Text undo = undo(action, facts);
    StepConditions conditions = StepConditions.of(placed, known);
    return new Change(
        action.name(),
        title(placed, action),
        action.action(),
        PlannedSteps.risk(action, facts).word(),
        ConnectionTests.gated(placed)
            .flatMap(
                gated -> ConnectionTests.gateOf(gated).map(gate -> known.at(gated).ofGate(gate))),
        undo,
        conditions.open(),
        undoTitles(placed, action, facts),
        conditions.ruledOut());
  }

  private String title(PlacedStep placed, Step step) {
    Optional<String> written = step.head().title().map(title -> shown(placed, title));
    if (step instanceof Step.Action action) {
      return written
          .or(action::awsOperation)
          .orElseGet(() ->
              StepHeading.untitled(
                  action.kind(), action.action(), action.name(), known.language()));
    }
    return written.orElseGet(
        () -> StepHeading.untitled(step.kind(), "", step.name(), known.language()));
  }

  private List<String> undoTitles(PlacedStep placed, Step.Action action, ActionFacts facts) {
    if (action.undo().isPresent()) {
      List<PlacedStep> steps = placed.inside(Slot.Kind.UNDO);
      List<String> titles = undoTitles(steps);
      return titles.isEmpty()
          ? steps.stream().map(one -> title(one, one.step())).distinct().toList()
          : titles;
    }
    return facts.inverse() instanceof Inverse.ByAction inverse
        ? List.of(inverseTitle(action, inverse.action()))
        : List.of();
  }

  private String inverseTitle(Step.Action action, String inverse) {
    Locale language = known.language();
    if (Text.exists("planned.inverse." + inverse)) {
      return Text.of("planned.inverse." + inverse).in(language);
    }
    return inverse.equals(action.action())
        ? Text.of("planned.inverse").in(language)
        : StepHeading.untitled(action.kind(), inverse, known.language());
  }

  /** Reads, checks and waits are left out, since they take nothing back. */
  private List<String> undoTitles(List<PlacedStep> steps) {
    List<String> titles = new ArrayList<>();
    for (PlacedStep placed : steps) {
      if (takesBack(placed.step())) {
        titles.add(title(placed, placed.step()));
      }
      titles.addAll(undoTitles(placed.inside(Slot.Kind.BODY)));
    }
    return titles.stream().distinct().toList();
  }

  private boolean takesBack(Step step) {
    return step instanceof Step.Action action
        ? runbook.facts(action.action(), action.with()).risk().changes()
        : step instanceof Step.Ask || step instanceof Step.Run;
  }

  private static Text undo(Step.Action action, ActionFacts facts) {
    if (action.undo().isPresent()) {
      return switch (action.undo().get()) {
        case Undo.None none -> Text.of("undo.none-because", TerminalText.line(none.why(), LONGEST));
        case Undo.BySteps steps ->
            Text.literal(
                String.join(
                    ", ",
                    steps.steps().stream()
                        .filter(step ->
                            step.head().named()
                                || !(step instanceof Step.Assert || step instanceof Step.Set))
                        .map(PlannedChanges::name)
                        .toList()));
      };
    }
    return switch (facts.inverse()) {
      case Inverse.ByAction inverse -> Text.literal(inverse.action());
      case Inverse.NotNeeded reason ->
          Text.of("undo.none-because", Text.ofContract(TerminalText.line(reason.why(), LONGEST)));
      case Inverse.Unknown _ -> Text.of("value.none");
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
