package dev.tasuki.runbook.check;

import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.link.Linked;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.Sources;
import dev.tasuki.values.problem.Place;
import java.util.Optional;
import java.util.stream.Stream;

/** Locates a file's reference to another file. */
final class Uses {
  private Uses() {}

  static Place place(Linked linked, Linked.Use use) {
    Sources sources = linked.parsed().sources();
    RunbookDefinition definition = linked.parsed().definition();
    for (GuardUse guard :
        Stream.concat(definition.cover().guards().stream(), definition.premise().stream())
            .toList()) {
      if (is(guard, use)) {
        return sources.place(guard);
      }
    }
    for (PlacedStep placed : Outline.of(definition).placedSteps()) {
      Optional<Place> place = place(sources, placed.step(), use);
      if (place.isPresent()) {
        return outermost(sources, placed, place.get());
      }
    }
    return sources.place(definition);
  }

  private static Optional<Place> place(Sources sources, Step step, Linked.Use use) {
    for (GuardUse guard : step.cover().guards()) {
      if (is(guard, use)) {
        return Optional.of(sources.place(guard));
      }
    }
    return switch (step) {
      case Step.Run run
          when use.kind() == FileKind.RUNBOOK && run.runbook().text().equals(use.id()) ->
          Optional.of(sources.place(run, "run"));
      case Step.Block block when use.kind() == FileKind.BLOCK && block.block().equals(use.id()) ->
          Optional.of(sources.place(block, "run"));
      case Step.Finish finish
          when use.kind() == FileKind.RUNBOOK
              && finish.next().filter(next -> next.text().equals(use.id())).isPresent() ->
          Optional.of(sources.place(finish, "finish", "next"));
      case Step.Leaf _, Step.Composite _, Step.Block _ -> Optional.empty();
    };
  }

  private static boolean is(GuardUse guard, Linked.Use use) {
    return use.kind() == FileKind.GUARD && guard.guard().equals(use.id());
  }

  /** Maps a place inside a copied block to the outermost step that runs the block. */
  private static Place outermost(Sources sources, PlacedStep placed, Place place) {
    return placed.outwards().stream()
        .filter(around -> around != placed && around.step() instanceof Step.Block)
        .reduce((inner, outer) -> outer)
        .map(block -> sources.place(block.step(), "run"))
        .orElse(place);
  }
}
