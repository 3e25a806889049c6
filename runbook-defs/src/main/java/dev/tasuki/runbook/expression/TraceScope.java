package dev.tasuki.runbook.expression;

import static dev.tasuki.values.altered.Alterations.NONE;

import dev.cel.common.CelValidationException;
import dev.cel.common.ast.CelExpr;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.error.RunbookException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Traces the parts of one expression, with the variables that are visible at one place in it. */
final class TraceScope {
  private final Shared shared;
  private final Bindings bindings;
  private final Alterations altered;

  /** What all scopes of one trace have in common. */
  private static final class Shared {
    private final String text;
    private final boolean ahead;
    private final Map<Long, SortedSet<Reference>> references = new TreeMap<>();
    private int iterations;

    private Shared(String text, boolean ahead) {
      this.text = text;
      this.ahead = ahead;
    }
  }

  private TraceScope(Shared shared, Bindings bindings, Alterations altered) {
    this.shared = shared;
    this.bindings = bindings;
    this.altered = altered;
  }

  static Alterations trace(String text, AlterationTracer tracer) {
    try {
      return new TraceScope(new Shared(text, tracer.ahead()), tracer.bindings(), tracer.altered())
          .of(CelEnvironment.parse(text).result().getAst().getExpr());
    } catch (CelValidationException e) {
      throw new IllegalStateException("an expression that reads variables has no syntax tree", e);
    }
  }

  /** The coarse answer: a value counts as altered if anything is in the variables that it reads. */
  static Alterations readBy(SortedSet<Reference> references, Alterations altered) {
    for (Reference reference : references) {
      Alterations root = altered.part(TreeNames.first(reference.root()));
      Alterations read = reference.name().isEmpty() ? root : root.part(reference.name());
      if (!read.none() || root.incomplete().isPresent()) {
        return read.and(root.shape()).derived();
      }
    }
    return NONE;
  }

  Alterations of(CelExpr part) {
    Alterations coarse =
        readBy(
            shared.references.computeIfAbsent(part.id(), _ -> TreeNames.of(part).references()),
            altered);
    if (coarse.none() || shared.iterations > CelEnvironment.MOST_ITERATIONS) {
      return coarse;
    }
    return switch (part.getKind()) {
      case IDENT -> altered.part(TreeNames.first(part.ident().name()));
      case SELECT -> select(part);
      case CALL -> new TracedCall(this, part).result();
      case COMPREHENSION -> new TracedMacro(this, part.comprehension()).result();
      case LIST -> list(part.list());
      case MAP -> map(part.map());
      case CONSTANT, STRUCT, NOT_SET -> coarse;
    };
  }

  private Alterations select(CelExpr part) {
    Alterations operand = of(part.select().operand());
    return part.select().testOnly()
        ? operand.shape().derived()
        : operand.part(part.select().field());
  }

  private Alterations list(CelExpr.CelList list) {
    Alterations items = Alterations.ofItems(list.elements().stream().map(this::of).toList());
    // Whether an optional item is present decides the size of the list, and the later positions.
    return list.optionalIndices().isEmpty()
        ? items
        : list.optionalIndices().stream()
            .map(at -> items.part(at).shape().ofPresentItems())
            .reduce(items.anyPart().under(Alterations.EVERY), Alterations::and);
  }

  private Alterations map(CelExpr.CelMap map) {
    Alterations all = NONE;
    for (CelExpr.CelMap.Entry entry : map.entries()) {
      String key = value(entry.key()).map(String::valueOf).orElse(Alterations.EVERY);
      all = all.and(of(entry.key()).derived()).and(of(entry.value()).under(key));
    }
    return all;
  }

  /** The value of a part, without an optional around it. It is empty if there is none now. */
  Optional<Object> value(CelExpr part) {
    return evaluated(part).map(OptionalOperands::ifPresent).filter(it -> !(it instanceof Optional));
  }

  boolean is(CelExpr part, Object expected) {
    return value(part).filter(expected::equals).isPresent();
  }

  Optional<List<?>> items(CelExpr part) {
    return value(part).filter(List.class::isInstance).map(list -> (List<?>) list);
  }

  Optional<Object> evaluated(CelExpr part) {
    try {
      return Optional.of(Expressions.evaluate(shared.text, Optional.of(part), bindings));
    } catch (RunbookException e) {
      // The part needs a step that has not run, or it fails. Its step reports that when it runs.
      return Optional.empty();
    }
  }

  boolean ahead() {
    return shared.ahead;
  }

  /** The scope inside a macro, which has one more variable. */
  TraceScope with(String name, Optional<Object> value, Alterations ofValue) {
    shared.iterations++;
    SortedMap<String, Object> variables = new TreeMap<>(bindings.variables());
    variables.remove(name);
    value.ifPresent(known -> variables.put(name, known));
    return new TraceScope(
        shared,
        new Bindings(variables, bindings.opensOptionals(), bindings.trimsText(), bindings.exact()),
        altered.with(name, ofValue));
  }
}
