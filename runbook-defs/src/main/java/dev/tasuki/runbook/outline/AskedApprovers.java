package dev.tasuki.runbook.outline;

import dev.tasuki.catalogue.systems.DoTask;
import dev.tasuki.runbook.definition.Step;
import java.util.List;

/** Whom a step asks for an answer, or for work by hand. */
public final class AskedApprovers {
  private static final String WHO = "who";

  private AskedApprovers() {}

  /** As they are written: groups, persons or templates; none where it asks nobody. */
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
