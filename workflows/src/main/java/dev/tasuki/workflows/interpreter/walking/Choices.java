package dev.tasuki.workflows.interpreter.walking;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.Walk;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.List;

/** Runs the first case of a {@code choose} whose condition is true. */
final class Choices {
  private final Run run;
  private final StepLists lists;

  Choices(Run run, StepLists lists) {
    this.run = run;
    this.lists = lists;
  }

  /** Chooses only once, so a resumed step stays in its case. */
  void enter(Node node, Step.Choose choose) {
    StepMemory step = run.step(node);
    if (step.inside.entered()) {
      return;
    }
    try {
      step.inside.choose(first(node, choose));
      step.say(inWords(node, choose, step.inside.chosen()));
      for (Node child : node.children) {
        if (child.part != step.inside.chosen()) {
          run.leave(child);
        }
      }
    } catch (RunbookException e) {
      run.ends.fail(node, e);
    }
  }

  private int first(Node node, Step.Choose choose) {
    for (int i = 0; i < choose.cases().size(); i++) {
      if (Expressions.test(choose.cases().get(i).when(), run.scope.of(node))) {
        return i;
      }
    }
    return choose.cases().size();
  }

  private Text inWords(Node node, Step.Choose choose, int chosen) {
    if (chosen == choose.cases().size()) {
      return Text.of(choose.otherwise().isEmpty() ? "choice.no-case" : "step.otherwise");
    }
    Step.Case one = choose.cases().get(chosen);
    return one.title()
        .map(title -> Text.literal(run.templates.text(node, title)))
        .orElseGet(() -> Text.of("choice.because", Run.cut(one.when().text(), 200)));
  }

  /** Advances the chosen case, and returns whether it has ended. */
  boolean advance(Node node, Walk walk) {
    int chosen = run.step(node).inside.chosen();
    return lists.advance(node, ofCase(node, chosen), walk);
  }

  static List<Node> ofCase(Node node, int part) {
    return node.children.stream().filter(child -> child.part == part).toList();
  }
}
