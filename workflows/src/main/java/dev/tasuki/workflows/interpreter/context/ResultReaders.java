package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.runbook.expression.References;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.StepReads;
import dev.tasuki.runbook.outline.StepVisibility;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the expressions that require a step's result to be present. */
public record ResultReaders(PinnedRunbook runbook, StepTree tree) {
  /** Whether a later step, or the outputs, require this step's result. */
  public boolean any(Node node) {
    return !texts(node).isEmpty();
  }

  /**
   * The fields of the step's result that are required.
   *
   * @param all every field of the result; returned if an expression reads the result as a whole
   */
  public SortedSet<String> fields(Node node, SortedSet<String> all) {
    SortedSet<String> read = new TreeSet<>();
    Pattern use =
        Pattern.compile(
            "\\bsteps\\." + Pattern.quote(node.step.name()) + "\\b(?:\\.([a-zA-Z_]\\w*))?");
    for (String text : texts(node)) {
      boolean found = false;
      Matcher uses = use.matcher(text);
      while (uses.find()) {
        found = true;
        if (uses.group(1) == null) {
          return all;
        }
        read.add(uses.group(1));
      }
      if (!found) {
        return all;
      }
    }
    return read;
  }

  /** Returns the text of each step and output that reads this step's result. */
  private List<String> texts(Node node) {
    List<Reference> names = new ArrayList<>();
    names.add(new Reference("steps", node.step.name()));
    if (node.step instanceof Step.Set set) {
      set.values().keySet().forEach(name -> names.add(new Reference("vars", name)));
    }
    List<String> texts = new ArrayList<>();
    for (PlacedStep reader : tree.outline().placedSteps()) {
      if (Outline.visibility(node.placed, reader) == StepVisibility.SURE
          && names.stream().anyMatch(name -> StepReads.of(reader.step()).contains(name))) {
        texts.add(Json.write(reader.step()));
      }
    }
    Node around = node.frame.owner.orElse(tree.root());
    if (Outline.visibilityAtEnd(node.placed, around.placed) == StepVisibility.SURE) {
      for (Expression output : outputs(around).values()) {
        if (names.stream().anyMatch(name -> References.of(output.text()).contains(name))) {
          texts.add(output.text());
        }
      }
    }
    return texts;
  }

  private SortedMap<String, Expression> outputs(Node around) {
    return around.step instanceof Step.Block block
        ? block.outputs()
        : around.root() ? runbook.definition().outputs() : new TreeMap<>();
  }
}
