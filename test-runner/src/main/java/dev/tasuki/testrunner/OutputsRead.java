package dev.tasuki.testrunner;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.runbook.expression.References;
import dev.tasuki.runbook.outline.FieldUse;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.StepReads;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.StepPath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Which steps' outputs some expression reads: only of these must a test say what they are. */
final class OutputsRead {
  private final SortedSet<String> names = new TreeSet<>();

  /**
   * The steps whose results are exposed through a loop's list. For a change among them, users want
   * to know whether it was made.
   */
  private final SortedSet<String> shown = new TreeSet<>();

  /** The changes whose failure, if their output reports one, the runbook deals with. */
  private final Set<Step> judged = Collections.newSetFromMap(new IdentityHashMap<>());

  private final PinnedRunbook runbook;

  OutputsRead(PinnedRunbook runbook) {
    this.runbook = runbook;
    of(runbook.definition());
    runbook.runbooks().values().forEach(this::of);
  }

  private void of(RunbookDefinition definition) {
    List<Expression> more = new ArrayList<>(definition.outputs().values());
    Outline outline = Outline.of(definition);
    List<PlacedStep> placedSteps = outline.placedSteps();
    for (PlacedStep placed : placedSteps) {
      add(StepReads.of(placed.step()));
      if (placed.step() instanceof Step.Action action) {
        List<String> telling =
            runbook.facts(action.action(), action.with()).failureFields().telling();
        if (!telling.isEmpty() && new FieldUse(definition, outline).readsOutput(placed, telling)) {
          judged.add(action);
        }
      }
      if (placed.step() instanceof Step.Block block) {
        more.addAll(block.outputs().values());
      }
    }
    more.forEach(expression -> add(References.of(expression.text())));
    // The list of a loop shows what its steps gave, by names that no reference tells.
    for (PlacedStep placed : placedSteps) {
      boolean inside =
          placed.outwards().stream()
              .anyMatch(at -> at.step() instanceof Step.Loop loop && names.contains(loop.name()));
      if (inside) {
        shown.add(placed.step().name());
      }
    }
  }

  private void add(SortedSet<Reference> references) {
    references.stream()
        .filter(reference -> reference.root().equals("steps"))
        .forEach(reference -> names.add(reference.name()));
  }

  /** Whether the runbook reads the field in which this change reports a failure. */
  boolean judges(StepPath path) {
    return path.step().filter(judged::contains).isPresent();
  }

  boolean reads(StepPath path) {
    return path.role() == StepPath.Role.PROBE
        || path.step()
            .map(step ->
                names.contains(step.name())
                    || (path.reads() && shown.contains(step.name()))
                    || (step instanceof Step.Action action
                        && (action.until().isPresent() || !action.keep().isEmpty())))
            .orElse(false);
  }
}
