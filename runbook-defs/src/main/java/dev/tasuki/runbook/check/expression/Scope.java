package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.check.DeclaredNames;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.runbook.expression.References;
import dev.tasuki.runbook.expression.TypedExpressions;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.StepVisibility;
import dev.tasuki.values.type.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/** The variables visible to expressions at one position. Only referenced variables are resolved. */
public final class Scope {
  /** Finds the variables that these references name, with the fields that they read. */
  @FunctionalInterface
  interface Lookup {
    SortedMap<String, ValueType> variables(SortedSet<Reference> references);
  }

  /**
   * The step in which expressions are evaluated.
   *
   * @param atEnd whether they are evaluated after the step's body has finished
   */
  record Reader(PlacedStep placed, boolean atEnd) {
    StepVisibility visibility(PlacedStep step) {
      return atEnd ? Outline.visibilityAtEnd(step, placed) : Outline.visibility(step, placed);
    }

    /** The block whose names are seen; empty for the file's own. */
    Optional<PlacedStep> frame() {
      return atEnd && DeclaredNames.isFrame(placed) ? Optional.of(placed) : Outline.block(placed);
    }

    /** The loops whose items are seen. */
    List<PlacedStep> loops() {
      return atEnd && DeclaredNames.isFrame(placed) ? List.of() : Outline.loops(placed);
    }
  }

  private final Optional<Reader> reader;
  private final Lookup lookup;

  Scope(Optional<Reader> reader, Lookup lookup) {
    this.reader = reader;
    this.lookup = lookup;
  }

  /** Expressions of this text, that stand here. */
  TypedExpressions over(String expression) {
    return new TypedExpressions(lookup.variables(References.of(expression)));
  }

  /** The type of an expression that stands here; anything where it is wrong. */
  public ValueType type(String expression) {
    return over(expression).check(expression).type();
  }

  /** Where it is; empty in a trigger. */
  Optional<Reader> reader() {
    return reader;
  }

  /** The block whose names are seen; empty for the file's own. */
  public Optional<PlacedStep> frame() {
    return reader.flatMap(Reader::frame);
  }

  /** The names of the items of the loops around. */
  List<String> items() {
    return reader.stream()
        .flatMap(place -> place.loops().stream())
        .map(placed -> placed.step() instanceof Step.Loop loop ? loop.as() : "")
        .toList();
  }
}
