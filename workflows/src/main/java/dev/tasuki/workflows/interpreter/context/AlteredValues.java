package dev.tasuki.workflows.interpreter.context;

import static dev.tasuki.values.altered.Alterations.NONE;

import com.google.common.base.Suppliers;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.AlterationTracer;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.runbook.expression.References;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.altered.Approximations;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Says which of a step's values come from results that Tasuki has altered. It resolves names as
 * {@link StepBindings} does. {@link AlteredInputs} keeps such values away from changes.
 */
public final class AlteredValues {
  private final Run run;
  private final boolean ahead;

  /** For steps that have not begun, the alterations that are already certain, by path. */
  private final Map<String, Alterations> foreseen = new TreeMap<>();

  private final Supplier<Boolean> parsesJson;

  AlteredValues(Run run, boolean ahead) {
    this.run = run;
    this.ahead = ahead;
    this.parsesJson =
        Suppliers.memoize(() -> AlterationTracer.parsesJson(run.runbook.definition()));
  }

  /** Whether anything in the run can be altered. Most runs need no tracing at all. */
  boolean arePossible() {
    return run.memory.hasAltered() || isApproximable();
  }

  private boolean isApproximable() {
    return run.memory.follows(RuleChange.VALUES_STAY_EXACT)
        && (run.memory.hasApproximable() || run.altered.parsesJson.get());
  }

  /** Takes note of the JSON of a result, which later expressions may compute with. */
  public void received(Object json) {
    if (Approximations.arePossibleIn(json)) {
      run.memory.receivedApproximable();
    }
  }

  /** Traces an expression of a step, or a JSON tree of its expressions and templates. */
  public Alterations of(Node reader, Object tree) {
    return trace(tree, variables(reader, tree), () -> run.scope.of(reader));
  }

  /** Traces the outputs of a block or of the run. */
  public Alterations atEnd(Node around, Frame inside, Object outputs) {
    Alterations variables =
        variables(
            inside, node -> Outline.visibilityAtEnd(node.placed, around.placed).visible(), outputs);
    return trace(outputs, variables, () -> run.scope.atEnd(around, inside));
  }

  private Alterations trace(Object tree, Alterations variables, Supplier<Bindings> bindings) {
    return variables.none() && !isApproximable()
        ? NONE
        : new AlterationTracer(bindings.get(), variables, ahead, isApproximable())
            .of(tree)
            .bounded();
  }

  /** Records the alterations of an action's result. A read passes on those of its inputs. */
  public void answered(Node node, Alterations result) {
    if (run.memory.follows(RuleChange.ALTERED_VALUES_ARE_REFUSED)) {
      StepMemory step = run.step(node);
      step.result.markAltered(result.from(node.path).and(step.inputs.altered().derived()));
      run.memory.received(result);
    }
  }

  /** Predicts the alterations of a future step's result, or of a loop's or block's input. */
  void foresee(Node node, Alterations alterations) {
    foreseen.put(node.path, alterations);
  }

  /** The alterations of the variables that a tree reads, by their names. */
  Alterations variables(Node reader, Object tree) {
    return variables(
        reader.frame, node -> Outline.visibility(node.placed, reader.placed).visible(), tree);
  }

  private Alterations variables(Frame frame, Predicate<Node> visible, Object tree) {
    if (!arePossible()) {
      return NONE;
    }
    List<Frame> frames = new ArrayList<>();
    for (Optional<Frame> at = Optional.of(frame); at.isPresent(); at = at.get().outer) {
      frames.add(at.get());
    }
    Alterations all = NONE;
    for (Reference reference : References.ofTemplates(tree)) {
      String root = reference.root().replace(".", "");
      Alterations variable =
          switch (root) {
            case "steps", "vars" -> named(frames, visible, root.equals("vars"), reference.name());
            case "params" -> input(frame.withParameters().owner.orElse(run.tree.root()));
            default -> item(frames, root);
          };
      all = all.and(variable.under(root));
    }
    return all;
  }

  /** An empty name stands for all steps, or all variables. */
  private Alterations named(
      List<Frame> frames, Predicate<Node> visible, boolean variables, String wanted) {
    Map<String, Alterations> all = new TreeMap<>();
    for (Frame frame : frames) {
      Collection<String> names =
          wanted.isEmpty() ? (variables ? frame.variables() : frame.ids()) : List.of(wanted);
      for (String name : names) {
        for (Node node : variables ? frame.setting(name) : frame.named(name)) {
          Alterations one = variables ? result(node).part(name) : result(node);
          if (!one.none() && visible.test(node)) {
            all.merge(name, one, Alterations::and);
          }
        }
      }
    }
    return Alterations.ofParts(all);
  }

  private Alterations item(List<Frame> frames, String name) {
    for (Frame frame : frames) {
      if (frame.kind == Frame.Kind.ITEM) {
        Node item = frame.owner.orElseThrow();
        Node loop = item.parent.orElseThrow();
        if (((Step.Loop) loop.step).as().equals(name)) {
          return input(loop).part(item.part);
        }
      }
    }
    return NONE;
  }

  private Alterations input(Node node) {
    return foreseen.getOrDefault(node.path, stored(node, step -> step.inputs.altered()));
  }

  private Alterations result(Node node) {
    Alterations stored = stored(node, step -> step.result.altered());
    return switch (node.step) {
      case Step.Loop _ ->
          Alterations.ofItems(node.children.stream().map(item -> ofItem(node, item)).toList());
      case Step.Block block when foreseen.containsKey(node.path) && !node.children.isEmpty() ->
          atEnd(node, node.children.getFirst().frame, block.outputs());
      case Step.Block _, Step.Composite _ -> stored;
      case Step.Leaf _ -> foreseen.getOrDefault(node.path, stored);
    };
  }

  private Alterations ofItem(Node loop, Node item) {
    List<Frame> inside = item.children.stream().limit(1).map(child -> child.frame).toList();
    return Alterations.ofParts(
        Map.of("item", input(loop).part(item.part), "steps", named(inside, _ -> true, false, "")));
  }

  private Alterations stored(Node node, Function<StepMemory, Alterations> field) {
    return Optional.ofNullable(run.memory.steps().get(node.path)).map(field).orElse(NONE);
  }
}
