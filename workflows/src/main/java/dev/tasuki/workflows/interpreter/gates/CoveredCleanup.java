package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.protocol.approval.GateStep;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.script.WrittenScript;
import dev.tasuki.runs.view.parts.CleanupStep;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.context.Frame;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.ReplacedInputs;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.StepBindings;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects the undo and {@code finally} changes that an approval also covers. An input that can no
 * longer change is approved as a value; any other is approved as its expression.
 */
final class CoveredCleanup {
  private static final String LATER = "known when it runs";

  private final Run run;
  private final StepsAhead ahead;

  CoveredCleanup(Run run, StepsAhead ahead) {
    this.run = run;
    this.ahead = ahead;
  }

  List<GateMemory.Aside> of(Node gate, List<GateMemory.Part> parts) {
    List<GateMemory.Aside> asides = new ArrayList<>();
    for (GateMemory.Part part : parts) {
      for (Node undo : run.tree.node(part.path()).undo) {
        collect(undo, "undo", Optional.of(part), asides);
      }
    }
    for (Node inside : ahead.inside(gate)) {
      inside.lastly.stream()
          .filter(last -> covers(gate, last))
          .forEach(last -> collect(last, "finally", Optional.empty(), asides));
      if (inside.step instanceof Step.Loop
          && !run.step(inside).inside.entered()
          && inside.children.isEmpty()) {
        later(gate, inside, asides);
      }
    }
    return asides;
  }

  private static boolean covers(Node gate, Node aside) {
    return aside.gatekeeper().filter(g -> g == gate).isPresent();
  }

  private void collect(
      Node node, String role, Optional<GateMemory.Part> of, List<GateMemory.Aside> asides) {
    if (node.step instanceof Step.Loop) {
      written(node, role, asides);
    }
    if (run.tree.approvable(node)) {
      asides.add(
          node.role == Node.Role.INVERSE && of.isPresent()
              ? inverse(node, of.get())
              : own(node, role, of));
    }
    node.children.forEach(child -> collect(child, role, of, asides));
  }

  /** Adds the unevaluated steps of an undo or {@code finally} loop, whose items are not known. */
  private void written(Node loop, String role, List<GateMemory.Aside> asides) {
    for (PlacedStep placed : run.tree.outline().placedSteps()) {
      if (placed != loop.placed && placed.within(loop.placed)) {
        add(loop, placed, role, asides);
      }
    }
  }

  /** Adds the {@code finally} steps inside a loop of the body whose items are not known yet. */
  private void later(Node gate, Node loop, List<GateMemory.Aside> asides) {
    for (PlacedStep placed : run.tree.outline().placedSteps()) {
      boolean lastly =
          placed.outwards().stream()
              .takeWhile(around -> around != loop.placed)
              .anyMatch(around -> around.slot().kind() == Slot.Kind.FINALLY);
      if (lastly
          && placed.within(loop.placed)
          && placed.gated().filter(g -> g == gate.placed).isPresent()) {
        add(loop, placed, "finally", asides);
      }
    }
  }

  private void add(Node loop, PlacedStep placed, String role, List<GateMemory.Aside> asides) {
    if (placed.step() instanceof Step.Action action
        && approvable(run.runbook.facts(action.action(), action.with()))) {
      SortedMap<String, String> deferred = new TreeMap<>();
      (Outline.block(placed).equals(Outline.block(loop.placed))
              ? ReplacedInputs.followedIn(run.memory, run.tree, loop, action.with())
              : action.with())
          .forEach((name, tree) -> deferred.put(name, Json.write(tree)));
      asides.add(
          new GateMemory.Aside(
              path(loop, placed), role, action.action(), loop.path, new TreeMap<>(), deferred));
    }
  }

  private static boolean approvable(ActionFacts facts) {
    return facts.risk().changes() || facts.repeat() == Repeat.ATTACH;
  }

  private static String path(Node loop, PlacedStep placed) {
    List<PlacedStep> chain =
        placed.outwards().stream().takeWhile(around -> around != loop.placed).toList().reversed();
    StringBuilder path = new StringBuilder(loop.path).append(".*/");
    for (int i = 0; i + 1 < chain.size(); i++) {
      String name = chain.get(i).step().name();
      switch (chain.get(i + 1).slot().kind()) {
        case UNDO -> path.append(name).append("/undo/");
        case FINALLY -> {}
        case BODY -> {
          if (chain.get(i).hides()) {
            path.append(name).append(chain.get(i).step() instanceof Step.Loop ? ".*/" : "/");
          }
        }
      }
    }
    return path.append(placed.step().name()).toString();
  }

  /**
   * A catalogue inverse, whose approved inputs are mapped from those of the step that it undoes.
   */
  private GateMemory.Aside inverse(Node node, GateMemory.Part part) {
    Inverse.ByAction inverse = run.tree.inverse(node);
    SortedMap<String, Object> known = inverse.inputs(part.input());
    SortedMap<String, String> deferred = new TreeMap<>();
    inverse
        .with()
        .forEach((to, from) -> {
          String expression = part.deferred().get(first(from));
          if (expression != null) {
            known.remove(first(to));
            deferred.put(first(to), expression);
          }
        });
    inverse
        .fromOutput()
        .forEach((to, from) -> {
          known.remove(to);
          deferred.put(to, "output." + from);
        });
    return new GateMemory.Aside(node.path, "undo", inverse.action(), node.path, known, deferred);
  }

  private static String first(String path) {
    int dot = path.indexOf('.');
    return dot < 0 ? path : path.substring(0, dot);
  }

  private GateMemory.Aside own(Node node, String role, Optional<GateMemory.Part> of) {
    Step.Action action = node.action();
    SortedMap<String, Object> known = new TreeMap<>();
    SortedMap<String, String> deferred = new TreeMap<>();
    ReplacedInputs.followedIn(run.memory, run.tree, node, action.with())
        .forEach((name, tree) ->
            settled(node, tree, of)
                .ifPresentOrElse(
                    value -> value.ifPresent(v -> known.put(name, v)),
                    () -> deferred.put(name, Json.write(tree))));
    return new GateMemory.Aside(node.path, role, action.action(), node.path, known, deferred);
  }

  /**
   * The value of an input that can no longer change; otherwise empty. The inner optional is empty
   * if the value is absent.
   */
  private Optional<Optional<Object>> settled(Node node, Object tree, Optional<GateMemory.Part> of) {
    try {
      Bindings bindings = run.scope.of(node);
      Bindings seen = of.map(part -> bindings.with("input", part.input())).orElse(bindings);
      boolean settled =
          StepBindings.read(tree).stream()
              .allMatch(reference -> settled(node, reference, seen, of));
      if (!settled) {
        return Optional.empty();
      }
      SortedMap<String, Object> one = new TreeMap<>();
      one.put("value", tree);
      return Expressions.renderInputs(node.action().action(), one, seen)
              instanceof Map<?, ?> rendered
          ? Optional.of(Optional.ofNullable(rendered.get("value")))
          : Optional.empty();
    } catch (RunbookException e) {
      // The input depends on a step that has not run, so it is approved as an expression.
      return Optional.empty();
    }
  }

  Optional<Object> settled(GateMemory.Aside aside, Object template) {
    Node node = run.tree.node(aside.at());
    return aside.at().equals(aside.path())
        ? settled(
                node,
                template,
                node.origin.flatMap(change ->
                    run.gate(change.gatekeeper().orElseThrow()).contents.part(change.path)))
            .flatMap(value -> value)
        : Optional.empty();
  }

  private boolean settled(
      Node node, Reference reference, Bindings seen, Optional<GateMemory.Part> of) {
    return switch (reference.root()) {
      // A block's parameters may depend on steps yet to run; the run's own are signed.
      case "params" ->
          node.frame.withParameters().kind == Frame.Kind.WHOLE
              || isKnownToTheWayBack(node, reference);
      case "run", "target" -> true;
      case "input" -> of.filter(part -> part.input().containsKey(reference.name())).isPresent();
      case "steps" -> isKnownToTheWayBack(node, reference);
      case "state", "failure", "vars", "now", "alert", "result" -> false;
      // Any other name is the item of an enclosing loop.
      default -> seen.variables().containsKey(reference.root());
    };
  }

  /** Approvers of a timed change also get the values that were read before its gate. */
  private boolean isKnownToTheWayBack(Node node, Reference reference) {
    Optional<Node> gate = node.gatekeeper().filter(it -> it.placed.isTimed());
    if (node.role != Node.Role.UNDO || gate.isEmpty() || reference.name().isEmpty()) {
      return false;
    }
    if (reference.isOf("params")) {
      // A block inside the undo gets its parameters only when the undo runs.
      return node.frame.withParameters().owner.filter(Node::aside).isEmpty()
          && ahead.waitsFor(gate.get(), node, reference).isEmpty();
    }
    return run.scope
        .meant(node, reference)
        .filter(it -> !it.aside() && !it.inside(gate.get()) && run.step(it).over())
        .isPresent();
  }

  GateStep asked(GateMemory.Aside aside) {
    return new GateStep(
        aside.path(),
        aside.action(),
        run.target(run.tree.node(aside.at())),
        aside.input(),
        aside.deferred(),
        new TreeMap<>());
  }

  static CleanupStep shown(GateMemory.Aside aside) {
    SortedMap<String, Object> input = new TreeMap<>(aside.input());
    if (ScriptRules.applyTo(aside.action())) {
      SortedMap<String, Object> written = new TreeMap<>();
      aside.deferred().forEach((name, json) -> written.put(name, Json.read(json, Object.class)));
      input.putAll(WrittenScript.shown(written, _ -> Optional.empty()));
    } else {
      aside.deferred().keySet().forEach(name -> input.put(name, LATER));
    }
    return new CleanupStep(aside.path(), aside.role(), aside.action(), input);
  }
}
