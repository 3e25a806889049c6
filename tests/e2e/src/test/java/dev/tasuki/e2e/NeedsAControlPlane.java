package dev.tasuki.e2e;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.values.error.RunbookException;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips where the programs of a control plane cannot be had; in CI that is a failure. */
public final class NeedsAControlPlane implements ExecutionCondition {
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext test) {
    try {
      TestingTasuki.tools().fetchKubernetes();
      return ConditionEvaluationResult.enabled("there is one");
    } catch (RunbookException e) {
      if ("true".equals(System.getenv("CI"))) {
        throw e;
      }
      return ConditionEvaluationResult.disabled(e.getMessage());
    }
  }
}
