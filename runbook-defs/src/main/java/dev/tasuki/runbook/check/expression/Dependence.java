package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.runbook.expression.References;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * On which steps inside some other step a value rests: directly, or through variables, items of
 * loops and parameters of blocks.
 */
public final class Dependence {
  private record Seen(PlacedStep reader, Reference reference) {}

  private final TypedDefinition program;
  private final PlacedStep inside;
  private final boolean items;
  private final Set<Seen> seen = new HashSet<>();

  private Dependence(TypedDefinition program, PlacedStep inside, boolean items) {
    this.program = program;
    this.inside = inside;
    this.items = items;
  }

  /** The step inside {@code around} after which a value of {@code reader} is first known. */
  public static Optional<PlacedStep> onSteps(
      TypedDefinition program, Object jsonTree, PlacedStep reader, PlacedStep around) {
    return new Dependence(program, around, false).of(References.ofTemplates(jsonTree), reader);
  }

  /** Whether a value is another one for each turn of a loop. */
  public static boolean onTurns(
      TypedDefinition program, Object jsonTree, PlacedStep reader, PlacedStep loop) {
    return new Dependence(program, loop, true)
        .of(References.ofTemplates(jsonTree), reader)
        .isPresent();
  }

  private Optional<PlacedStep> of(SortedSet<Reference> references, PlacedStep reader) {
    for (Reference reference : references) {
      if (seen.add(new Seen(reader, reference))) {
        Optional<PlacedStep> found = one(reference, reader);
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<PlacedStep> one(Reference reference, PlacedStep reader) {
    Optional<PlacedStep> frame = Outline.block(reader);
    return switch (reference.root()) {
      case "steps", "state", "failure" ->
          program
              .names()
              .step(reference.name(), frame)
              .filter(step -> step != inside && step.within(inside));
      case "vars" ->
          program
              .names()
              .variable(reference.name(), frame)
              .filter(set -> set.within(inside))
              .flatMap(set -> variable(set, reference.name()));
      case "params" ->
          frame.filter(block -> block.within(inside)).flatMap(b -> given(b, reference.name()));
      default -> item(reference.root(), reader);
    };
  }

  private Optional<PlacedStep> variable(PlacedStep set, String name) {
    Expression value = set.step() instanceof Step.Set values ? values.values().get(name) : null;
    return value == null ? Optional.empty() : of(References.of(value.text()), set);
  }

  private Optional<PlacedStep> given(PlacedStep block, String name) {
    Object value = block.step() instanceof Step.Block use ? use.with().get(name) : null;
    return value == null ? Optional.empty() : of(References.ofTemplates(value), block);
  }

  private Optional<PlacedStep> item(String name, PlacedStep reader) {
    for (PlacedStep loop : Outline.loops(reader)) {
      if (loop.step() instanceof Step.Loop turns
          && turns.as().equals(name)
          && loop.within(inside)) {
        return items && loop == inside
            ? Optional.of(loop)
            : of(References.of(turns.in().text()), loop);
      }
    }
    return Optional.empty();
  }
}
