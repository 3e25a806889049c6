package dev.tasuki.runbook.link;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.ParsedRunbook;
import dev.tasuki.runbook.parse.Sources;
import java.util.List;

/**
 * Gives its id as the lock to a runbook that needs one and names none. One that needs none gets
 * none, so its runs still do not wait for each other. The need shows only once blocks are copied in.
 */
final class DefaultLock {

  private DefaultLock() {}

  static ParsedRunbook added(ParsedRunbook file, Catalogue catalogue) {
    // Shipped runbooks name their locks, and the contracts of all their actions are slow to read.
    if (file.kind() != FileKind.RUNBOOK || file.file().startsWith("shipped:")) {
      return file;
    }
    RunbookDefinition before = file.definition();
    List<PlacedStep> steps = Outline.of(before).placedSteps();
    if (namesLock(file, steps) || steps.stream().noneMatch(it -> lacksLock(it, catalogue))) {
      return file;
    }
    Cover cover = before.cover();
    List<Template> locks = List.of(new Template(before.id()));
    RunbookDefinition after =
        before.with(
            new Cover(cover.gate(), cover.guards(), locks, cover.target(), cover.lastly()),
            before.body());
    Sources sources = file.sources().with(List.of());
    sources.same(after, before);
    return new ParsedRunbook(file.kind(), after, sources, file.broken());
  }

  private static boolean namesLock(ParsedRunbook file, List<PlacedStep> steps) {
    return file.sources().node(file.definition(), "lock").isPresent()
        || steps.stream()
            .filter(placed -> Outline.block(placed).isEmpty())
            .anyMatch(placed -> file.sources().node(placed.step(), "lock").isPresent());
  }

  private static boolean lacksLock(PlacedStep placed, Catalogue catalogue) {
    return placed.step() instanceof Step.Action action
        && !placed.isLocked()
        && catalogue.find(action.action()).map(it -> it.choose(action.with())).orElse(null)
            instanceof ContractFacts facts
        && (facts.risk().atLeast(Risk.DISRUPTIVE)
            || action.risk().filter(raised -> raised.atLeast(Risk.DISRUPTIVE)).isPresent());
  }
}
