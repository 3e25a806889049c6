package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.script.ReadScript;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.runbook.check.StepOrder;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the commands and scripts whose exit code or output a later condition examines. */
public final class CheckedCommands {
  /** The fields of each action's result that say how the command went. */
  private static final Map<String, List<String>> OUTCOMES =
      Map.of(
          "kubernetes.exec",
          List.of("succeeded", "exitCode", "output", "errors"),
          "kubernetes.run-job",
          List.of("succeeded", "exitCode", "log"),
          "aws.ssm.run-command",
          List.of("ok", "instances"),
          "aws.ssm.run-automation",
          List.of("ok", "status", "outputs"),
          RunScript.NAME,
          List.of("exitCode", "outputs", "stdout", "stderr"),
          ReadScript.NAME,
          List.of("exitCode", "outputs", "stdout", "stderr"));

  private CheckedCommands() {}

  public static boolean runsCommand(Step.Action step) {
    return OUTCOMES.containsKey(step.action());
  }

  /** An expression that checks a command which does not fail its step by itself. */
  static String example(Step.Action step) {
    return "steps." + step.name() + "." + fields(step).getFirst();
  }

  static boolean isChecked(Subject subject, PlacedStep command) {
    if (!(command.step() instanceof Step.Action step) || !runsCommand(step)) {
      return false;
    }
    List<String> names = new ArrayList<>(fields(step));
    step.keep()
        .forEach((name, kept) -> {
          if (reads(kept, "result", fields(step))) {
            names.add(name);
          }
        });
    List<String> variables = new ArrayList<>();
    Predicate<Expression> readsOutcome =
        it -> reads(it, "steps." + step.name(), names) || reads(it, "vars", variables);
    for (PlacedStep later : subject.body()) {
      if (!StepOrder.follows(later, command)
          || !Outline.block(later).equals(Outline.block(command))) {
        continue;
      }
      if (conditions(later.step()).anyMatch(readsOutcome)) {
        return true;
      }
      if (later.step() instanceof Step.Set set) {
        set.values()
            .forEach((name, value) -> {
              if (readsOutcome.test(value)) {
                variables.add(name);
              }
            });
      }
    }
    return false;
  }

  private static List<String> fields(Step.Action step) {
    return OUTCOMES.getOrDefault(step.action(), List.of());
  }

  private static Stream<Expression> conditions(Step step) {
    Stream<Expression> own =
        switch (step) {
          case Step.Assert check -> Stream.of(check.condition());
          case Step.Choose choose -> choose.cases().stream().map(Step.Case::when);
          case Step.Leaf _, Step.Composite _, Step.Block _ -> Stream.empty();
        };
    return Stream.concat(step.head().when().stream(), own);
  }

  private static boolean reads(Expression expression, String record, List<String> fields) {
    return Pattern.compile("\\b" + Pattern.quote(record) + "\\s*\\.\\??(\\w+)")
        .matcher(expression.text())
        .results()
        .anyMatch(read -> fields.contains(read.group(1)));
  }
}
