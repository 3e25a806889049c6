package dev.tasuki.runbook.check.expression;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.kubernetes.ReviewedKinds;
import dev.tasuki.runbook.check.Outputs;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.type.TypeText;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.ValueType.Field;
import dev.tasuki.values.type.ValueType.Structure;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Infers types that CEL treats as dynamic: alerts, custom resources and map literals. Only warnings
 * use these types; errors rely on CEL's own.
 */
public final class CloserTypes {
  private static final ValueType TEXT = new ValueType.Text();
  private static final ValueType DYN = new ValueType.Dyn();
  private static final ValueType TEXTS = new ValueType.Mapping(TEXT);

  /** What a trigger sees; its labels and annotations are text, whatever stands in them. */
  static final Structure ALERT =
      structure(
          TypeText.ALERT,
          Map.ofEntries(
              Map.entry("status", TEXT),
              Map.entry("identity", TEXT),
              Map.entry("fingerprint", TEXT),
              Map.entry("title", TEXT),
              Map.entry("meaning", TEXT),
              Map.entry("startsAt", TEXT),
              Map.entry("name", TEXT),
              Map.entry("link", TEXT),
              Map.entry("source", TEXT),
              Map.entry("severity", TEXT),
              Map.entry("account", TEXT),
              Map.entry("region", TEXT),
              Map.entry("cluster", TEXT),
              Map.entry("resources", new ValueType.Listing(TEXT)),
              Map.entry("labels", TEXTS),
              Map.entry("annotations", TEXTS)));

  /** An object of which only these fields are surely there. */
  static final Structure CUSTOM =
      structure(
          TypeText.CUSTOM_RESOURCE,
          Map.of(
              "apiVersion",
              TEXT,
              "kind",
              TEXT,
              "metadata",
              structure(
                  TypeText.METADATA,
                  Map.of(
                      "name",
                      TEXT,
                      "uid",
                      TEXT,
                      "resourceVersion",
                      TEXT,
                      "creationTimestamp",
                      TEXT,
                      "lastEdit",
                      structure(TypeText.LAST_EDIT, Map.of("time", TEXT, "manager", TEXT))))));

  private static final String CUSTOM_LIST = "kubernetes.ListOfCustom";
  private static final int MOST_DEFINITIONS = 50;

  private final TypedDefinition program;
  private final IdentityHashMap<Expression, Optional<ValueType>> defined = new IdentityHashMap<>();
  private int open;

  CloserTypes(TypedDefinition program) {
    this.program = program;
  }

  private static Structure structure(String name, Map<String, ValueType> fields) {
    List<Field> sorted = new ArrayList<>();
    new TreeMap<>(fields).forEach((field, type) -> sorted.add(new Field(field, type)));
    return new Structure(name, sorted);
  }

  static boolean isCustom(Structure structure) {
    return structure.name().equals(CUSTOM.name()) || structure.name().equals(TypeText.METADATA);
  }

  /** Whether CEL may have let something pass for it does not know this type. */
  static boolean vague(ValueType type) {
    return switch (type) {
      case ValueType.Dyn _ -> true;
      case ValueType.Listing list -> vague(list.of());
      case ValueType.Mapping map -> vague(map.of());
      case ValueType.Maybe maybe -> vague(maybe.of());
      case Structure structure -> structure.name().equals(CUSTOM_LIST);
      case ValueType.Text _,
          ValueType.Int _,
          ValueType.Real _,
          ValueType.Bool _,
          ValueType.Span _,
          ValueType.Moment _,
          ValueType.Secret _ ->
          false;
    };
  }

  /** The inferred types in the scope of one expression. */
  public final class Seen {
    private final Scope scope;
    private final NavigableMap<String, ValueType> locals;

    Seen(Scope scope) {
      this(scope, new TreeMap<>());
    }

    private Seen(Scope scope, NavigableMap<String, ValueType> locals) {
      this.scope = scope;
      this.locals = locals;
    }

    private Seen with(String name, ValueType type) {
      NavigableMap<String, ValueType> more = new TreeMap<>(locals);
      more.put(name, type);
      return new Seen(scope, more);
    }

    /** What the step of a loop sees. */
    Seen inside(ExpressionTree.Loop loop) {
      return with(loop.item(), item(of(loop.over()))).with(loop.gathered(), of(loop.begins()));
    }

    /** What the end of a loop sees. */
    Seen after(ExpressionTree.Loop loop) {
      return with(loop.gathered(), joined(of(loop.begins()), inside(loop).of(loop.step())));
    }

    /** The type of a part of the expression, as closely as it can be known. */
    public ValueType of(ExpressionTree tree) {
      if (!vague(tree.type())) {
        return tree.type();
      }
      return switch (tree) {
        case ExpressionTree.Constant constant -> constant.type();
        case ExpressionTree.Name name -> name(name);
        case ExpressionTree.Field field -> field(field);
        case ExpressionTree.Call call -> call(call);
        case ExpressionTree.Items items ->
            new ValueType.Listing(
                items.items().stream().map(this::of).reduce(CloserTypes::joined).orElse(DYN));
        case ExpressionTree.Entries map -> map(map);
        case ExpressionTree.Loop loop -> after(loop).of(loop.result());
      };
    }

    private ValueType name(ExpressionTree.Name name) {
      ValueType local = locals.get(name.name());
      if (local != null) {
        return local;
      }
      return switch (name.name()) {
        case "alert" -> scope.reader().isEmpty() ? ALERT : DYN;
        case "result" ->
            scope
                .reader()
                .filter(reader -> custom(reader.placed().step()))
                .map(_ -> customAnswer(name.type()))
                .orElse(name.type());
        default -> name.type();
      };
    }

    private ValueType field(ExpressionTree.Field field) {
      Optional<ValueType> written = definition(field);
      if (written.isPresent()) {
        return field.type() instanceof ValueType.Maybe ? maybe(written.get()) : written.get();
      }
      ValueType of = of(field.of());
      ValueType found =
          switch (Assignable.plain(of)) {
            case ValueType.Mapping map -> map.of();
            case Structure structure ->
                structure.fields().stream()
                    .filter(one -> one.name().equals(field.name()))
                    .map(Field::type)
                    .findFirst()
                    .orElse(DYN);
            default -> DYN;
          };
      boolean open =
          of instanceof ValueType.Maybe || field.reading() == ExpressionTree.Reading.OPTIONAL;
      return open ? maybe(found) : found;
    }

    /** The type of a variable, a kept value, a block output or a custom action's result. */
    private Optional<ValueType> definition(ExpressionTree.Field field) {
      if (rootOf(field).filter(locals::containsKey).isPresent()) {
        return Optional.empty();
      }
      if (isStep(field)) {
        return program
            .names()
            .step(field.name(), scope.frame())
            .filter(placed -> custom(placed.step()))
            .map(_ -> customAnswer(Assignable.plain(field.type())));
      }
      return definitionOf(scope, field).flatMap(CloserTypes.this::type);
    }

    private ValueType call(ExpressionTree.Call call) {
      List<ExpressionTree> arguments = call.arguments();
      return switch (call.function()) {
        case "orValue" -> joined(Assignable.plain(of(arguments.getFirst())), of(arguments.get(1)));
        case "value" -> Assignable.plain(of(arguments.getFirst()));
        case "or" -> joined(of(arguments.getFirst()), of(arguments.get(1)));
        case "optional.of", "optional.ofNonZeroValue" -> maybe(of(arguments.getFirst()));
        case "_?_:_" -> joined(of(arguments.get(1)), of(arguments.get(2)));
        case "_[_]" -> item(of(arguments.getFirst()));
        case "_[?_]" -> maybe(item(of(arguments.getFirst())));
        case "_+_" -> joined(of(arguments.getFirst()), of(arguments.get(1)));
        default -> call.type();
      };
    }

    /**
     * Refines the type of a map with constant keys, to record which of its values may be absent.
     */
    private ValueType map(ExpressionTree.Entries map) {
      List<Field> fields = new ArrayList<>();
      for (ExpressionTree.Entry entry : map.entries()) {
        if (!(entry.key() instanceof ExpressionTree.Constant key
            && key.value() instanceof String name)) {
          return map.type();
        }
        fields.add(new Field(name, entry.optional() ? DYN : of(entry.value())));
      }
      return TypeSize.bounded(new Structure(TypeText.MAP, fields));
    }
  }

  private static ValueType maybe(ValueType type) {
    return type instanceof ValueType.Maybe ? type : new ValueType.Maybe(type);
  }

  private static ValueType item(ValueType type) {
    return switch (type) {
      case ValueType.Listing list -> list.of();
      case ValueType.Mapping _, Structure _ -> TEXT;
      default -> DYN;
    };
  }

  /**
   * The common type of two types. An empty list fits any type, and the result is optional if either
   * type is.
   */
  private static ValueType joined(ValueType one, ValueType other) {
    if (one.equals(other) || other.equals(new ValueType.Listing(DYN))) {
      return one;
    }
    if (one.equals(new ValueType.Listing(DYN))) {
      return other;
    }
    return one instanceof ValueType.Maybe || other instanceof ValueType.Maybe
        ? maybe(joined(Assignable.plain(one), Assignable.plain(other)))
        : DYN;
  }

  private boolean custom(Step step) {
    return step instanceof Step.Action action
        && action.keep().isEmpty()
        && program
            .facts(action)
            .map(ContractFacts::constants)
            .flatMap(constants ->
                ReviewedKinds.wholeVersion(
                    constants.getOrDefault("apiVersion", ""), constants.getOrDefault("kind", "")))
            .isPresent();
  }

  private static ValueType customAnswer(ValueType known) {
    return switch (known) {
      case ValueType.Dyn _ -> CUSTOM;
      case Structure list when list.name().equals(CUSTOM_LIST) ->
          new Structure(
              TypeText.CUSTOM_RESOURCES,
              List.of(new Field("items", new ValueType.Listing(CUSTOM))));
      default -> known;
    };
  }

  private static Optional<String> rootOf(ExpressionTree tree) {
    return switch (tree) {
      case ExpressionTree.Name name -> Optional.of(name.name());
      case ExpressionTree.Field field -> rootOf(field.of());
      default -> Optional.empty();
    };
  }

  private static boolean isStep(ExpressionTree tree) {
    return tree instanceof ExpressionTree.Field step
        && step.of() instanceof ExpressionTree.Name root
        && root.name().equals("steps");
  }

  /** The expression that defines a named value, with its scope. */
  private record Definition(Expression value, Scope scope) {
    Optional<ExpressionTree> tree() {
      return scope.over(value.text()).check(value.text()).tree();
    }
  }

  /** Finds the definition of a variable, a kept value or a block output. */
  private Optional<Definition> definitionOf(Scope scope, ExpressionTree tree) {
    if (!(tree instanceof ExpressionTree.Field field)) {
      return Optional.empty();
    }
    if (field.of() instanceof ExpressionTree.Name root && root.name().equals("vars")) {
      return program
          .names()
          .variable(field.name(), scope.frame())
          .flatMap(placed ->
              placed.step() instanceof Step.Set set
                  ? given(set.values(), field.name(), program.scopes().of(placed))
                  : Optional.empty());
    }
    if (field.of() instanceof ExpressionTree.Name root && root.name().equals("result")) {
      // Where something is kept, conditions see that; what is kept sees the whole answer.
      return root.type() instanceof Structure kept && kept.name().startsWith(Outputs.OUTPUT)
          ? scope.reader().flatMap(reader -> ofStep(reader.placed(), field.name()))
          : Optional.empty();
    }
    return field.of() instanceof ExpressionTree.Field step && isStep(step)
        ? program
            .names()
            .step(step.name(), scope.frame())
            .flatMap(placed -> ofStep(placed, field.name()))
        : Optional.empty();
  }

  private Optional<Definition> ofStep(PlacedStep placed, String name) {
    return switch (placed.step()) {
      case Step.Action action ->
          given(
              action.keep(),
              name,
              program.scopes().ofResult(placed, program.scopes().outputs().answer(action)));
      case Step.Block block -> given(block.outputs(), name, program.scopes().atEnd(placed));
      default -> Optional.empty();
    };
  }

  private static Optional<Definition> given(
      SortedMap<String, Expression> values, String name, Scope scope) {
    return Optional.ofNullable(values.get(name)).map(value -> new Definition(value, scope));
  }

  /** Empty if it cannot be told. */
  private Optional<ValueType> type(Definition definition) {
    Optional<ValueType> known = defined.get(definition.value());
    if (known == null) {
      if (open > MOST_DEFINITIONS) {
        return Optional.empty();
      }
      open++;
      known =
          definition.tree().map(tree -> TypeSize.bounded(new Seen(definition.scope()).of(tree)));
      open--;
      defined.put(definition.value(), known);
    }
    return known;
  }

  /** The expression that gives this value its name, if one does, with its own types. */
  Optional<ExpressionTree> writtenAs(Seen types, ExpressionTree tree) {
    return definitionOf(types.scope, tree).flatMap(Definition::tree);
  }
}
