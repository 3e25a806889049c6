package dev.tasuki.cli.meaning;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.script.WrittenScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The steps of a runbook, or of a child runbook or a guard that it uses.
 *
 * @param prefix stands before the names of its steps; empty for the runbook itself
 * @param steps the whole body as a group without a name, and then all steps in their order
 * @param pinned has the contracts of the actions
 */
record Body(String prefix, boolean isGuard, List<PlacedStep> steps, PinnedRunbook pinned) {
  static Body of(String prefix, boolean isGuard, Outline outline, PinnedRunbook pinned) {
    return new Body(
        prefix,
        isGuard,
        Stream.concat(Stream.of(outline.whole()), outline.placedSteps().stream()).toList(),
        pinned);
  }

  /** What a new runbook is compared with. */
  Body emptied() {
    return new Body(prefix, isGuard, List.of(), pinned);
  }

  /** A block's steps have names of their own, so its caller stands in front of them. */
  String path(PlacedStep placed) {
    String around = Outline.block(placed).map(this::path).orElse(prefix);
    String name = placed.step().name();
    return around.isEmpty() || name.isEmpty() ? around + name : around + "/" + name;
  }

  Optional<ActionFacts> facts(PlacedStep placed) {
    return placed.step() instanceof Step.Action call
        ? Optional.of(pinned.facts(call.action(), call.with()))
        : Optional.empty();
  }

  Risk risk(PlacedStep placed) {
    return placed.step() instanceof Step.Action call
        ? call.risk().orElse(facts(placed).orElseThrow().risk())
        : Risk.READ;
  }

  /** Whether it changes something, or runs a script or another runbook. */
  boolean acts(PlacedStep placed) {
    return risk(placed).changes()
        || script(placed).isPresent()
        || placed.step() instanceof Step.Run;
  }

  /** Whether it is there to stop the run if something does not hold. */
  boolean verifies(PlacedStep placed) {
    return placed.step() instanceof Step.Assert
        || (placed.step() instanceof Step.Action call
            && (call.waits()
                || (!acts(placed) && (isGuard || placed.phase() == PhaseName.VERIFY))));
  }

  static Optional<ScriptCode> script(PlacedStep placed) {
    return placed.step() instanceof Step.Action call
        ? WrittenScript.of(call.action(), call.with())
        : Optional.empty();
  }

  /** Its action, runbook or block, or else its kind. */
  static String what(PlacedStep placed) {
    if (placed.step() instanceof Step.Action call) {
      return call.action() + call.awsOperation().map(operation -> " " + operation).orElse("");
    }
    if (placed.step() instanceof Step.Run run) {
      return "run " + run.runbook().text();
    }
    return placed.step() instanceof Step.Block block
        ? "run " + block.block()
        : placed.step().kind();
  }

  /** The conditions without which it is skipped: its own, and those of the steps around it. */
  static List<String> conditions(PlacedStep placed) {
    List<String> conditions = new ArrayList<>();
    for (PlacedStep at : placed.outwards()) {
      at.step().head().when().ifPresent(when -> conditions.add(when.text()));
      if (at.slot().kind() == Slot.Kind.BODY
          && at.around().map(PlacedStep::step).orElse(null) instanceof Step.Choose choose) {
        // A case is reached only if none of those before it holds.
        for (int i = 0; i <= at.slot().part() && i < choose.cases().size(); i++) {
          String when = choose.cases().get(i).when().text();
          conditions.add(i == at.slot().part() ? when : "!(" + when + ")");
        }
      }
    }
    return conditions;
  }
}
