package dev.tasuki.workflows.run;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import io.temporal.common.converter.DataConverterException;
import io.temporal.common.converter.EncodedValues;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.unsafe.WorkflowUnsafe;

/**
 * Records the number of a run's rules, and refuses a run whose rules are newer than this build's.
 * The refusal is an {@link Error}: it fails the workflow task, which Temporal repeats, not the run.
 */
final class RunRules {
  private RunRules() {}

  /** The latest for a new run; in a replay, what its history says. */
  static int recorded() {
    // A replay accepts any number here, so that the refusal can name it.
    int most = WorkflowUnsafe.isReplaying() ? Integer.MAX_VALUE : RuleChange.LATEST;
    int rules = Workflow.getVersion(RuleChange.MARKER, RuleChange.FIRST, most);
    requireKnown(rules);
    return rules;
  }

  static void requireKnown(int rules) {
    if (rules > RuleChange.LATEST) {
      throw new Error(
          Text.of("rules.newer", Workflow.getInfo().getWorkflowId(), rules, RuleChange.LATEST)
              .english());
    }
  }

  /** The same where the input cannot be read, as it may hold what only a newer build knows. */
  static void requireKnownInUnreadable(EncodedValues arguments) {
    if (Workflow.getInfo().getContinuedExecutionRunId().isEmpty()) {
      return;
    }
    try {
      requireKnown(arguments.get(0, JsonNode.class).at("/carried/memory/semantics").asInt());
    } catch (DataConverterException e) {
      Workflow.getLogger(RunRules.class).warn("the input of a continued run is no proven JSON");
    }
  }
}
