package dev.tasuki.starter.console.runbook;

import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.starter.console.form.ActionForm;
import java.util.List;

/** The page of a runbook: its flow, and the form that leads to a plan. */
public record RunbookScreen(
    RunbookDefinition runbook, String risk, List<FlowNode> flow, ActionForm start) {
  /** A runbook in a list. */
  public record Found(RunbookDefinition runbook, String risk) {}

  /**
   * Search results.
   *
   * @param nearest whether these are only partial matches because nothing matched fully
   */
  public record Listing(String words, List<Found> found, boolean nearest) {}

  /**
   * What a start would do.
   *
   * @param start carries the digest of the planned definition
   * @param edit leads back to the form
   */
  public record Plan(
      String title, PlanAnswer plan, StartRequest request, ActionForm start, ActionForm edit) {}
}
