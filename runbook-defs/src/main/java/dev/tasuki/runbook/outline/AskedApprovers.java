package dev.tasuki.runbook.outline;

import dev.tasuki.catalogue.systems.DoTask;
import dev.tasuki.runbook.definition.Step;
import java.util.List;

/** Finds the users and groups to whom a form or manual task is assigned. */
public final class AskedApprovers {
  private static final String WHO = "who";

  private AskedApprovers() {}

  /** The groups, users or templates as written; empty if the step is not a form or manual task. */
  public static List<String> by(Step step) {
    return switch (step) {
      case Step.Ask ask -> ask.who();
      case Step.Action action
          when isTask(action) && action.with().get(WHO) instanceof List<?> who ->
          who.stream().map(String::valueOf).toList();
      default -> List.of();
    };
  }

  /** Whether a person does the step's work. */
  public static boolean isTask(Step step) {
    return step instanceof Step.Action action && action.action().equals(DoTask.NAME);
  }
}
