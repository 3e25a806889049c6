package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.check.DeclaredNames;
import dev.tasuki.runbook.check.Outputs;
import dev.tasuki.runbook.check.expression.Scope.Reader;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import dev.tasuki.runbook.outline.StepVisibility;
import dev.tasuki.runbook.parameter.ParameterReading;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.ValueType.Field;
import dev.tasuki.values.type.ValueType.Structure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Builds the variable scope for each position in a runbook. */
public final class StepScopes {
  private static final ValueType TEXT = new ValueType.Text();
  private static final Structure RUN =
      new Structure(
          "run",
          List.of(
              new Field("id", TEXT),
              new Field("runbook", TEXT),
              new Field("requester", TEXT),
              new Field("mode", TEXT),
              new Field("started", new ValueType.Moment()),
              new Field("reason", TEXT),
              new Field("drill", new ValueType.Bool()),
              new Field("offered", new ValueType.Bool()),
              new Field("incident", TEXT)));
  private static final Structure TARGET =
      new Structure(
          "target",
          List.of(
              new Field("name", TEXT),
              new Field("kind", TEXT),
              new Field("account", TEXT),
              new Field("region", TEXT),
              new Field("environment", TEXT),
              new Field("id", TEXT),
              new Field("eks", TEXT)));

  private final TypedDefinition program;
  private final Outputs outputs;

  StepScopes(TypedDefinition program) {
    this.program = program;
    this.outputs = new Outputs(program, this);
  }

  public Outputs outputs() {
    return outputs;
  }

  /** A trigger sees nothing but the alert. */
  public Scope ofTrigger() {
    SortedMap<String, ValueType> variables = new TreeMap<>();
    variables.put("alert", new ValueType.Dyn());
    return new Scope(Optional.empty(), references -> variables);
  }

  /** The key {@code temporary} sees nothing but the parameters, which are known at the start. */
  Scope ofParameters(PlacedStep whole) {
    Reader reader = new Reader(whole, false);
    return new Scope(
        Optional.of(reader),
        references -> {
          SortedMap<String, ValueType> variables = variables(reader, references);
          variables.keySet().retainAll(List.of("params"));
          return variables;
        });
  }

  /** What a step's own keys see; not {@code with}. */
  public Scope of(PlacedStep placed) {
    return timed(new Reader(placed, false));
  }

  /** What is evaluated when the body of a step has reached its end. */
  public Scope atEnd(PlacedStep around) {
    return timed(new Reader(around, true));
  }

  private Scope timed(Reader reader) {
    return new Scope(Optional.of(reader), references -> timed(reader, references));
  }

  /** Inputs see no clock: a repeated step has the same ones. */
  public Scope ofInputs(PlacedStep placed) {
    Reader reader = new Reader(placed, false);
    return new Scope(Optional.of(reader), references -> variables(reader, references));
  }

  /** {@code keep}, {@code until}, {@code give-up} and {@code happened} also see the answer. */
  public Scope ofResult(PlacedStep placed, ValueType result) {
    Reader reader = new Reader(placed, false);
    return new Scope(
        Optional.of(reader),
        references -> {
          SortedMap<String, ValueType> variables = timed(reader, references);
          variables.put("result", result);
          return variables;
        });
  }

  private SortedMap<String, ValueType> timed(Reader reader, SortedSet<Reference> references) {
    SortedMap<String, ValueType> variables = variables(reader, references);
    variables.put("now", new ValueType.Moment());
    return variables;
  }

  private SortedMap<String, ValueType> variables(Reader reader, SortedSet<Reference> references) {
    Optional<PlacedStep> frame = reader.frame();
    Map<String, List<Field>> fields = new TreeMap<>();
    for (String root : List.of("params", "steps", "state", "failure", "vars")) {
      fields.put(root, new ArrayList<>());
    }
    for (Reference reference : references) {
      List<Field> known = fields.get(reference.root());
      if (known != null && !reference.name().isEmpty()) {
        field(reference, reader, frame)
            .ifPresent(type -> known.add(new Field(reference.name(), type)));
      }
    }
    SortedMap<String, ValueType> variables = new TreeMap<>();
    fields.forEach((root, known) -> variables.put(root, new Structure(root, known)));
    variables.put("run", RUN);
    variables.put("target", TARGET);
    for (PlacedStep placed : reader.loops()) {
      if (placed.step() instanceof Step.Loop loop) {
        variables.put(loop.as(), outputs.item(placed));
      }
    }
    undone(reader.placed()).ifPresent(origin -> variables.put("input", inputs(origin)));
    return variables;
  }

  private Optional<ValueType> field(
      Reference reference, Reader reader, Optional<PlacedStep> frame) {
    String name = reference.name();
    if (reference.root().equals("params")) {
      return parameter(name, frame);
    }
    if (reference.equals(new Reference("state", "run"))) {
      return Optional.of(TEXT).filter(_ -> frame.isEmpty() && isAtEndOfRun(reader.placed()));
    }
    boolean variable = reference.root().equals("vars");
    Optional<PlacedStep> step =
        variable ? program.names().variable(name, frame) : program.names().step(name, frame);
    if (step.isEmpty()) {
      return broken(name);
    }
    StepVisibility visibility = reader.visibility(step.get());
    if (!visibility.visible()) {
      return Optional.empty();
    }
    if (reference.root().equals("state") || reference.root().equals("failure")) {
      return Optional.of(TEXT);
    }
    Optional<ValueType> type =
        variable ? Optional.of(outputs.variable(step.get(), name)) : outputs.of(step.get());
    return type.map(
        plain -> visibility == StepVisibility.SURE ? plain : new ValueType.Maybe(plain));
  }

  /** Only in the runbook's own {@code finally} is it known how the run ends. */
  private static boolean isAtEndOfRun(PlacedStep reader) {
    List<PlacedStep> inwards = reader.outwards().reversed();
    return inwards.size() > 1 && inwards.get(1).slot().kind() == Slot.Kind.FINALLY;
  }

  private Optional<ValueType> parameter(String name, Optional<PlacedStep> frame) {
    for (Parameter parameter : program.parameters(frame)) {
      if (parameter.name().equals(name)) {
        return Optional.of(ParameterReading.typeOf(parameter));
      }
    }
    return broken(name);
  }

  /** Gives a dynamic type to a name that failed to parse, to avoid follow-up errors. */
  private Optional<ValueType> broken(String name) {
    return program.broken().contains(name) ? Optional.of(new ValueType.Dyn()) : Optional.empty();
  }

  /** The step whose {@code undo} the reader stands in. */
  private static Optional<PlacedStep> undone(PlacedStep reader) {
    for (PlacedStep placed : reader.outwards()) {
      if (placed.slot().kind() == Slot.Kind.UNDO) {
        return placed.around();
      }
      if (placed != reader && DeclaredNames.isFrame(placed)) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  /** Inputs are read as they were written into the history: as JSON. */
  private static Structure inputs(PlacedStep origin) {
    List<Field> fields = new ArrayList<>();
    if (origin.step() instanceof Step.Action action) {
      action.with().keySet().forEach(name -> fields.add(new Field(name, new ValueType.Dyn())));
    }
    return new Structure("input", fields);
  }
}
