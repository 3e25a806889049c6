package dev.tasuki.testing;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips a test outside the long suite, and fails it if no part of that suite would run it. */
final class LongSuiteCondition implements ExecutionCondition {
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    return evaluate(context.getTags(), LongSuite.isRunning());
  }

  static ConditionEvaluationResult evaluate(Set<String> tags, boolean longSuiteIsRunning) {
    String part =
        Stream.of(LongSuite.class.getFields())
            .map(field -> field.getName().toLowerCase(Locale.ROOT).replace('_', '-'))
            .filter(tags::contains)
            .findFirst()
            .orElseThrow(() ->
                new ExtensionConfigurationException(
                    "This test would never run. Give its class a tag of LongSuite."));
    String reason = "\".ci/long " + part + "\" runs this test";
    return longSuiteIsRunning
        ? ConditionEvaluationResult.enabled(reason)
        : ConditionEvaluationResult.disabled(reason);
  }
}
