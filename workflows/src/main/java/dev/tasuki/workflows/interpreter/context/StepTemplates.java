package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.type.Values;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Renders the inputs, durations and texts of steps with the values that the run has so far. */
public final class StepTemplates {
  private final Run run;

  StepTemplates(Run run) {
    this.run = run;
  }

  /** Renders the inputs, applies responders' overrides, and omits absent optionals. */
  public SortedMap<String, Object> inputs(Node node, SortedMap<String, Object> with) {
    if (node.role == Node.Role.INVERSE) {
      return run.undoValues.inputs(node);
    }
    SortedMap<String, Object> changed = run.step(node).inputs.replaced();
    SortedMap<String, Object> written =
        new TreeMap<>(ReplacedInputs.followedIn(run.memory, run.tree, node, with));
    written.keySet().removeAll(changed.keySet());
    SortedMap<String, Object> input =
        node.step instanceof Step.Action step
            ? run.scope.render(node, step.action(), written)
            : run.scope.render(node, written);
    input.putAll(changed);
    return input;
  }

  public Duration duration(Node node, Template template) {
    return Values.duration(Expressions.renderNeeded(template, run.scope.of(node)));
  }

  public String text(Node node, Template template) {
    // Every view renders every title, so skip the evaluation for plain text.
    return template.text().contains("${")
        ? Expressions.text(template, run.scope.forTemplates(node, template.text()))
        : template.text();
  }

  /** What a loop item is called, such as the name of a host; empty if it has no name. */
  public String itemName(Node item) {
    return ValueText.nameOf(
        run.step(item.parent.orElseThrow()).loop.items().orElseThrow().get(item.part));
  }

  /** The same, or the item's path if it has no name. */
  public String nameOrPath(Node item) {
    String name = itemName(item);
    return name.isBlank() ? item.path : Run.cut(name, 80);
  }

  /** The step's title, or else its id. */
  public String shortLabel(Node node) {
    return node.step.head().title().isPresent() ? label(node) : node.step.name();
  }

  /** The step in a few words: its title, or its name and what it works on. */
  public String label(Node node) {
    Optional<Template> title = node.step.head().title();
    if (title.isPresent()) {
      try {
        return Run.cut(text(node, title.get()), Run.SUMMARY_CHARACTERS);
      } catch (RunbookException e) {
        // The title uses a value that is not known yet.
        return node.path;
      }
    }
    String name = node.path.isEmpty() ? run.runbook.definition().title() : node.path;
    if (node.item()) {

      return Run.cut((name + " " + itemName(node)).strip(), Run.SUMMARY_CHARACTERS);
    }
    if (!(node.step instanceof Step.Action)) {
      return name;
    }
    StepMemory step = run.step(node);
    String targets =
        String.join(
            " ",
            run.facts(node).targetFields().stream()
                .filter(f -> step.inputs.values().containsKey(f))
                .map(f -> String.valueOf(step.inputs.values().get(f)))
                .toList());
    return Run.cut(targets.isEmpty() ? name : name + " " + targets, Run.SUMMARY_CHARACTERS);
  }
}
