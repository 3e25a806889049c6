package dev.tasuki.runbook.check;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.runbook.check.expression.Scope;
import dev.tasuki.runbook.check.expression.StepScopes;
import dev.tasuki.runbook.check.expression.TypeSize;
import dev.tasuki.runbook.check.expression.TypedDefinition;
import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.FormField;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parameter.ParameterReading;
import dev.tasuki.values.type.TypeText;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.ValueType.Field;
import dev.tasuki.values.type.ValueType.Structure;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The types of what steps leave behind: their outputs, variables, and the items of loops. */
public final class Outputs {
  private static final ValueType TEXT = new ValueType.Text();
  private static final ValueType DYN = new ValueType.Dyn();

  /** How the types of what steps leave behind are named; users read it. */
  public static final String OUTPUT = TypeText.OUTPUT_OF;

  static final String TURN = TypeText.ITEM_OF;

  private final TypedDefinition program;
  private final StepScopes scopes;
  private final IdentityHashMap<PlacedStep, Optional<ValueType>> known = new IdentityHashMap<>();
  private final IdentityHashMap<PlacedStep, SortedMap<String, ValueType>> variables =
      new IdentityHashMap<>();
  private final IdentityHashMap<PlacedStep, ValueType> items = new IdentityHashMap<>();

  public Outputs(TypedDefinition program, StepScopes scopes) {
    this.program = program;
    this.scopes = scopes;
  }

  /** Finds out all that a step leaves behind, if all steps before it are known. */
  public void learn(PlacedStep placed) {
    if (placed.step() instanceof Step.Set set) {
      set.values().keySet().forEach(name -> variable(placed, name));
    }
    if (placed.step() instanceof Step.Loop) {
      item(placed);
    } else {
      of(placed);
    }
  }

  /** The type of {@code steps.ID}; empty if this kind of step leaves nothing. */
  public Optional<ValueType> of(PlacedStep placed) {
    Optional<ValueType> type = known.get(placed);
    if (type == null) {
      type = find(placed).map(TypeSize::bounded);
      known.put(placed, type);
    }
    return type;
  }

  private Optional<ValueType> find(PlacedStep placed) {
    return switch (placed.step()) {
      case Step.Action action -> Optional.of(action(placed, action));
      case Step.Ask ask -> Optional.of(form(placed, ask));
      case Step.Run run -> Optional.of(child(placed, run));
      case Step.Block block ->
          block.outputs().isEmpty()
              ? Optional.empty()
              : Optional.of(record(placed, block.outputs(), scopes.atEnd(placed)));
      case Step.Loop _ -> Optional.of(new ValueType.Listing(turn(placed)));
      case Step.Leaf _, Step.Composite _ -> Optional.empty();
    };
  }

  private ValueType action(PlacedStep placed, Step.Action action) {
    ValueType answer = answer(action);
    return action.keep().isEmpty()
        ? answer
        : record(placed, action.keep(), scopes.ofResult(placed, answer));
  }

  /**
   * The type of {@code result} in {@code until} and {@code give-up}: the kept fields, if the step
   * has any.
   */
  public ValueType repeated(PlacedStep placed) {
    return of(placed).orElse(DYN);
  }

  /** The whole answer of an action. */
  public ValueType answer(Step.Action action) {
    return program
        .facts(action)
        .map(ContractFacts::schema)
        .map(schema -> schema.output())
        .orElse(DYN);
  }

  /** The whole answer of a read with these inputs. */
  public ValueType answer(String action, SortedMap<String, Object> with) {
    return program.facts(action, with).map(facts -> facts.schema().output()).orElse(DYN);
  }

  private Structure record(PlacedStep placed, SortedMap<String, Expression> values, Scope scope) {
    List<Field> fields = new ArrayList<>();
    values.forEach(
        (name, value) -> fields.add(new Field(name, TypeSize.bounded(scope.type(value.text())))));
    return new Structure(path(placed), fields);
  }

  /**
   * The name of a step's output type, which users see. It is unique among the types in an
   * expression, and no expression can write it.
   */
  private static String path(PlacedStep placed) {
    StringBuilder path = new StringBuilder();
    for (PlacedStep around : placed.outwards()) {
      if (around == placed || DeclaredNames.isFrame(around)) {
        path.insert(0, path.isEmpty() ? "" : ".").insert(0, around.step().name());
      }
    }
    return OUTPUT + path;
  }

  private static Structure form(PlacedStep placed, Step.Ask ask) {
    boolean mayBeLate = ask.onTimeout() == OnTimeout.CONTINUE;
    List<Field> fields = new ArrayList<>();
    for (FormField field : ask.fields()) {
      ValueType type = ParameterReading.typeOf(field.parameter());
      boolean preset = field.parameter().defaultValue().isPresent() || field.preset().isPresent();
      fields.add(new Field(field.parameter().name(), maybe(type, mayBeLate && !preset)));
    }
    fields.add(new Field("by", maybe(TEXT, mayBeLate)));
    fields.add(new Field("at", maybe(new ValueType.Moment(), mayBeLate)));
    return new Structure(path(placed), fields);
  }

  private static ValueType maybe(ValueType type, boolean absent) {
    return absent && !(type instanceof ValueType.Maybe) ? new ValueType.Maybe(type) : type;
  }

  private ValueType child(PlacedStep placed, Step.Run run) {
    if (!run.await()) {
      return new Structure(path(placed), List.of(new Field("runId", TEXT)));
    }
    Optional<RunbookDefinition> child = program.others().runbook(run.runbook().text());
    if (child.isEmpty()) {
      return DYN;
    }
    boolean partly = run.mode().filter(mode -> mode != ChildMode.EXECUTE).isPresent();
    List<Field> fields = new ArrayList<>();
    program
        .childOutputs(child.get())
        .forEach((name, type) ->
            fields.add(
                new Field(name, maybe(type, partly || Outline.of(child.get()).mayFinish()))));
    fields.add(new Field("outcome", TEXT));
    return new Structure(path(placed), fields);
  }

  /** What a loop keeps of one item. */
  private Structure turn(PlacedStep loop) {
    List<Field> inside = new ArrayList<>();
    inside(loop, loop, inside);
    return new Structure(
        TURN + path(loop),
        List.of(
            new Field("item", item(loop)),
            new Field("state", TEXT),
            new Field("steps", new Structure(TypeText.STEPS_IN + path(loop), inside))));
  }

  private void inside(PlacedStep loop, PlacedStep around, List<Field> fields) {
    for (PlacedStep placed : around.inside()) {
      if (Outline.visibilityAtEnd(placed, loop).visible()) {
        if (placed.step().head().named()) {
          of(placed)
              .ifPresent(
                  type -> fields.add(new Field(placed.step().name(), new ValueType.Maybe(type))));
        }
        if (!placed.hides()) {
          inside(loop, placed, fields);
        }
      }
    }
  }

  public ValueType item(PlacedStep placed) {
    ValueType item = items.get(placed);
    if (item == null && placed.step() instanceof Step.Loop loop) {
      item =
          scopes.of(placed).type(loop.in().text()) instanceof ValueType.Listing list
              ? TypeSize.bounded(list.of())
              : DYN;
      items.put(placed, item);
    }
    return item == null ? DYN : item;
  }

  /** The type of a variable that this step sets. */
  public ValueType variable(PlacedStep placed, String name) {
    SortedMap<String, ValueType> set = variables.computeIfAbsent(placed, s -> new TreeMap<>());
    ValueType type = set.get(name);
    if (type == null && placed.step() instanceof Step.Set values) {
      Expression value = values.values().get(name);
      type = value == null ? DYN : TypeSize.bounded(scopes.of(placed).type(value.text()));
      set.put(name, type);
    }
    return type == null ? DYN : type;
  }

  /** The outputs of the whole, evaluated at its end. */
  public Structure whole(SortedMap<String, Expression> outputs) {
    return record(program.outline().whole(), outputs, scopes.atEnd(program.outline().whole()));
  }
}
