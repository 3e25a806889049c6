package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.runbook.script.WrittenScript;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.context.CallBindings;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects, for an approval request, where its steps go and which files they call. */
record GateBindings(Run run, Approvals approvals) {
  /** Asks about the steps that get no preview, which would have said so. */
  void request(Node node) {
    if (run.dryRun.on() || !run.memory.follows(RuleChange.EVERY_STEP_IS_BOUND)) {
      return;
    }
    GateMemory gate = run.gate(node);
    Set<String> previewed = new TreeSet<>(gate.contents.awaited());
    for (GateMemory.Part part : gate.contents.parts()) {
      if (!previewed.contains(part.path())) {
        request(node, part.path(), run.tree.node(part.path()), part.shown().action(), known(part));
      }
    }
    for (GateMemory.Aside aside : approvals.asides(node, gate.contents.parts())) {
      Node at = run.tree.node(aside.at());
      if (new CallBindings(run).isBoundByItself(at)) {
        request(node, aside.path(), at, aside.action(), known(aside));
      }
    }
  }

  private void request(
      Node gate, String path, Node at, String action, SortedMap<String, Object> input) {
    run.gate(gate).contents.await(path);
    run.calls.bind(gate.path, path, at, action, input);
  }

  /** The inputs that are known, with those variables of a script that are. */
  static SortedMap<String, Object> known(GateMemory.Part part) {
    SortedMap<String, Object> known = new TreeMap<>(part.input());
    part.shown()
        .input()
        .forEach((name, shown) -> {
          if (shown instanceof Map<?, ?> variables && part.deferred().containsKey(name)) {
            known.put(name, WrittenScript.known(variables));
          }
        });
    return known;
  }

  private SortedMap<String, Object> known(GateMemory.Aside aside) {
    SortedMap<String, Object> known = new TreeMap<>(aside.input());
    SortedMap<String, Object> written = new TreeMap<>(aside.deferred());
    // The deferred input of an inverse is the name of an output.
    written.values().removeIf(text -> text.toString().startsWith("output."));
    written.replaceAll((_, json) -> Json.read(json.toString(), Object.class));
    known.putAll(
        WrittenScript.known(
            WrittenScript.shown(written, template -> approvals.settled(aside, template))));
    return known;
  }
}
