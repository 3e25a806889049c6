package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.protocol.activity.Keeping;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.runbook.expression.References;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.StepVisibility;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.Values;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the variable bindings for expressions. The {@link Outline} decides which steps are
 * visible; this class supplies their values.
 */
public final class StepBindings {
  private final Run run;
  private final StepResults results;
  private final SortedMap<String, Object> parameters;

  StepBindings(Run run) {
    this.run = run;
    this.results = new StepResults(run.tree);
    this.parameters = ParameterValues.bind(run.runbook.definition(), run.start.body().parameters());
  }

  public StepResults results() {
    return results;
  }

  /** Binds every variable that a step's expressions may read, except {@code result}. */
  public Bindings of(Node reader) {
    return bind(
        reader, reader.frame, placed -> Outline.visibility(placed, reader.placed), _ -> true);
  }

  /** Like {@link #of}, but evaluates only the parameters that these templates use. */
  Bindings forTemplates(Node reader, Object templates) {
    List<String> names =
        References.ofTemplates(templates).stream()
            .filter(one -> one.isOf("params"))
            .map(Reference::name)
            .toList();
    return bind(
        reader,
        reader.frame,
        placed -> Outline.visibility(placed, reader.placed),
        name -> names.contains(name) || names.contains(""));
  }

  /** Binds the variables that are visible at the end of a block, a loop item or the run. */
  public Bindings atEnd(Node around, Frame inside) {
    return bind(
        around, inside, placed -> Outline.visibilityAtEnd(placed, around.placed), _ -> true);
  }

  private Bindings bind(
      Node reader,
      Frame frame,
      Function<PlacedStep, StepVisibility> visibility,
      Predicate<String> wanted) {
    SortedMap<String, Object> variables = new TreeMap<>();
    List<Frame> frames = new ArrayList<>();
    for (Optional<Frame> at = Optional.of(frame); at.isPresent(); at = at.get().outer) {
      frames.add(at.get());
      item(at.get()).ifPresent(i -> variables.putIfAbsent(i.name(), i.value()));
    }
    VisibleSteps seen =
        new VisibleSteps(run.memory, run.tree, results, frames, reader.unwinding(), visibility);
    variables.put("params", parameters(frame, wanted));
    variables.put("steps", seen.steps());
    variables.put("state", seen.states());
    variables.putIfAbsent("failure", seen.failures());
    variables.put("vars", seen.vars());
    variables.put("run", runVariable());
    variables.put("target", targetVariable(run.target(reader)));
    variables.put("now", run.now);
    reader
        .origin
        .filter(_ -> reader.role == Node.Role.UNDO)
        .ifPresent(origin ->
            variables.put(
                "input", Values.fromJson(run.step(origin).inputs.values(), new ValueType.Dyn())));
    return new Bindings(
        variables,
        run.memory.follows(RuleChange.OPTIONALS_COUNT_AS_VALUES),
        run.memory.follows(RuleChange.CONVERSIONS_TRIM_TEXT),
        run.memory.follows(RuleChange.VALUES_STAY_EXACT));
  }

  private record Item(String name, Object value) {}

  private Optional<Item> item(Frame frame) {
    if (frame.kind != Frame.Kind.ITEM) {
      return Optional.empty();
    }
    Node item = frame.owner.orElseThrow();
    Node loop = item.parent.orElseThrow();
    Object value = run.step(loop).loop.items().orElseThrow().get(item.part);
    return Optional.of(new Item(((Step.Loop) loop.step).as(), Kept.read(value)));
  }

  private SortedMap<String, Object> parameters(Frame frame, Predicate<String> wanted) {
    Node owner = frame.owner.orElse(run.tree.root());
    return switch (frame.kind) {
      case WHOLE -> parameters;
      case BLOCK -> ofBlock(owner, (Step.Block) owner.step, wanted);
      case GUARD ->
          ParameterValues.bind(run.tree.guard(owner).parameters(), run.step(owner).inputs.values());
      case ITEM -> parameters(frame.withParameters(), wanted);
    };
  }

  private SortedMap<String, Object> ofBlock(Node node, Step.Block block, Predicate<String> wanted) {
    StepMemory step = run.step(node);
    if (step.inside.entered()) {
      return ParameterValues.bind(block.parameters(), step.inputs.values());
    }
    // A gate needs the parameters before the block is entered, so bind those that are known.
    SortedMap<String, Object> known = new TreeMap<>();
    block
        .with()
        .forEach((name, tree) -> {
          try {
            if (wanted.test(name)) {
              known.put(name, Expressions.renderTree(tree, forTemplates(node, tree)));
            }
          } catch (RunbookException e) {
            // Depends on a step that has not run; the gate shows it as known later.
            known.remove(name);
          }
        });
    return ParameterValues.bind(block.parameters(), check(block.parameters(), known).values());
  }

  private SortedMap<String, Object> runVariable() {
    StartRecord start = run.start.body();
    SortedMap<String, Object> variable = new TreeMap<>();
    variable.put("id", start.workflowId());
    variable.put("runbook", run.runbook.definition().id());
    variable.put("requester", start.requester().name());
    variable.put("mode", start.mode().word());
    variable.put("started", run.memory.started().orElse(start.at()));
    variable.put("reason", start.reason());
    variable.put("drill", start.occasion().map(Occasion::drill).orElse(false));
    variable.put("offered", start.occasion().flatMap(Occasion::fix).isPresent());
    variable.put("incident", start.occasion().map(Occasion::incident).orElse(""));
    return variable;
  }

  private static SortedMap<String, Object> targetVariable(Target target) {
    SortedMap<String, Object> variable = new TreeMap<>();
    variable.put("name", target.name());
    variable.put("kind", target.kind());
    variable.put("account", target.account());
    variable.put("region", target.region());
    variable.put("environment", target.environment());
    variable.put("id", target.id().orElse(""));
    variable.put("eks", target.eks().orElse(""));
    return variable;
  }

  /**
   * The step's {@code keep} expressions and evidence title for the handler, with the variables that
   * they read.
   *
   * @throws RunbookException if one of them cannot be evaluated
   */
  public Optional<Keeping> keeping(Node node) {
    Step.Action action = node.action();
    if (action.keep().isEmpty() && action.evidence().isEmpty()) {
      return Optional.empty();
    }
    Optional<String> evidence = action.evidence().map(_ -> title(node));
    return Optional.of(
        new Keeping(
            action.keep(),
            read(node, action.keep().values()),
            evidence,
            Stream.concat(
                    run.undoValues.outputs(node).stream(),
                    new ReportedFailures(run.memory, run.runbook, run.tree).needed(node).stream())
                .toList(),
            run.altered.variables(node, action.keep()).ifAny()));
  }

  /** The title under which the step's evidence is stored. */
  public String title(Node node) {
    return Run.cut(run.templates.text(node, node.action().evidence().orElseThrow()), 200);
  }

  /** The variables that the expressions read, except {@code result}, encoded by {@link Kept}. */
  private SortedMap<String, Object> read(Node reader, Collection<Expression> expressions) {
    SortedMap<String, Object> all = of(reader).variables();
    SortedMap<String, Object> used = new TreeMap<>();
    SortedSet<String> whole = new TreeSet<>();
    for (Expression expression : expressions) {
      for (Reference reference : References.of(expression.text())) {
        String root = reference.root();
        Object value = all.get(root);
        if (value == null || whole.contains(root)) {
          continue;
        }
        if (reference.name().isEmpty() || !(value instanceof Map<?, ?> map)) {
          whole.add(root);
          used.put(root, value);
        } else {
          used.put(root, part(map, reference.name(), used.get(root)));
        }
      }
    }
    used.replaceAll((_, value) -> Kept.write(value));
    return used;
  }

  /** Returns the entries selected so far, plus the map's entry with this name. */
  private static Object part(Map<?, ?> map, String name, @Nullable Object before) {
    SortedMap<String, Object> part = byName(before);
    Object one = map.get(name);
    if (one != null) {
      part.put(name, one);
    }
    return part;
  }

  /** Resolves a reference such as {@code steps.ID} or {@code vars.NAME} to its step. */
  public Optional<Node> meant(Node reader, Reference reference) {
    return allMeant(reader, reference).findFirst();
  }

  private Stream<Node> allMeant(Node reader, Reference reference) {
    boolean variable = reference.root().equals("vars");
    if (!variable && !List.of("steps", "state", "failure").contains(reference.root())) {
      return Stream.empty();
    }
    List<Node> named = new ArrayList<>();
    for (Optional<Frame> at = Optional.of(reader.frame); at.isPresent(); at = at.get().outer) {
      named.addAll(
          variable ? at.get().setting(reference.name()) : at.get().named(reference.name()));
    }
    return named.stream().filter(node -> Outline.visibility(node.placed, reader.placed).visible());
  }

  /** Whether an expression of a step that has not begun has its final value already. */
  public boolean isSettled(Node reader, Expression expression) {
    boolean inBlockAhead =
        reader.outwards().stream()
            .skip(1)
            .anyMatch(it -> it.step instanceof Step.Block && !run.step(it).inside.entered());
    return !inBlockAhead && read(expression).stream().allMatch(it -> isSettled(reader, it));
  }

  private boolean isSettled(Node reader, Reference reference) {
    return switch (reference.root()) {
      case "now" -> false;
      case "target" -> reader.outwards().stream().noneMatch(run::targetUnknown);
      case "steps", "state", "failure", "vars" -> {
        List<Node> sources = allMeant(reader, reference).toList();
        yield !sources.isEmpty()
            && sources.stream().allMatch(it -> run.step(it).over() && !run.dryRun.lacks(it));
      }
      default -> !reference.root().startsWith(".");
    };
  }

  /** Reads the values of parameters or of a form's fields by the rules of this run. */
  public ParameterValues.Checked check(List<Parameter> parameters, Map<String, Object> given) {
    SortedMap<String, Object> values = ParameterValues.renamed(parameters, given);
    if (!run.memory.follows(RuleChange.PARAMETERS_ARRIVE_AS_GIVEN)) {
      for (Parameter it : parameters) {
        values.computeIfPresent(it.name(), (_, value) -> asBefore(it.type(), it.of(), value));
      }
    }
    return ParameterValues.check(parameters, values);
  }

  /** Older rules split a text at each comma, trim the items of a list, and round a number. */
  private static Object asBefore(ParameterType type, Optional<ParameterType> of, Object value) {
    boolean list = type == ParameterType.LIST;
    if (list && value instanceof String text && !text.isBlank()) {
      return asBefore(type, of, List.of(text.split(",", -1)));
    }
    if (list && value instanceof List<?> items) {
      return items.stream()
          .map(it -> it instanceof String text ? text.strip() : it)
          .map(it -> asBefore(of.orElse(ParameterType.STRING), Optional.empty(), it))
          .toList();
    }
    return type == ParameterType.NUMBER
            && String.valueOf(value).matches("[+-]?\\d{1,19}(\\.\\d{1,18})?")
        ? Double.valueOf(value.toString())
        : value;
  }

  /** Returns the references in an expression, or in a JSON tree of templates. */
  public static SortedSet<Reference> read(Object tree) {
    return References.ofTemplates(tree);
  }

  /**
   * Renders and validates the parameters of a block, guard or runbook, and adds the defaults.
   *
   * @throws RunbookException listing every invalid parameter
   */
  public SortedMap<String, Object> given(
      List<Parameter> parameters, SortedMap<String, Object> with, Bindings around) {
    SortedMap<String, Object> given = byName(Expressions.renderTree(with, around));
    ParameterValues.Checked checked = check(parameters, given);
    if (!checked.ok()) {
      throw new RunbookException(
          RunbookError.PARAMETER_INVALID,
          Text.sentences(
              checked.complaints().stream().map(ParameterValues.Complaint::whole).toList()));
    }
    return new TreeMap<>(checked.values());
  }

  public static SortedMap<String, Object> evaluate(
      SortedMap<String, Expression> expressions, Bindings bindings) {
    SortedMap<String, Object> values = new TreeMap<>();
    expressions.forEach((name, value) -> values.put(name, Expressions.evaluate(value, bindings)));
    return values;
  }

  /** Renders named templates, and omits absent optionals. */
  public SortedMap<String, Object> render(Node reader, SortedMap<String, Object> templates) {
    return byName(Expressions.renderTree(templates, of(reader)));
  }

  /** Renders the inputs of an action that a step or its probe calls. */
  public SortedMap<String, Object> render(
      Node reader, String action, SortedMap<String, Object> with) {
    return byName(Expressions.renderInputs(action, with, of(reader)));
  }

  /** Returns the entries of a JSON object, or an empty map for any other value. */
  public static SortedMap<String, Object> byName(@Nullable Object json) {
    SortedMap<String, Object> entries = new TreeMap<>();
    if (json instanceof Map<?, ?> map) {
      map.forEach((name, value) -> entries.put(String.valueOf(name), value));
    }
    return entries;
  }
}
