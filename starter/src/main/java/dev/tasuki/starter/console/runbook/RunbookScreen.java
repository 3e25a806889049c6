package dev.tasuki.starter.console.runbook;

import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.RepeatedStart;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.starter.console.form.ActionForm;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The page of a runbook: its runs, its flow, and the form that leads to a plan.
 *
 * @param start absent if the reader may start it nowhere
 * @param repeated the earlier run whose inputs the form has
 */
public record RunbookScreen(
    RunbookDefinition runbook,
    String risk,
    List<FlowNode> flow,
    Optional<ActionForm> start,
    Optional<RepeatedStart> repeated,
    RunbookActivity activity) {
  /** A runbook in a list. */
  public record Found(RunbookDefinition runbook, String risk) {}

  /**
   * Search results.
   *
   * @param nearest whether these are only partial matches because nothing matched fully
   * @param hidden how many more were found that the reader may not start
   * @param offersOneOff whether the policy lets the reader propose commands
   */
  public record Listing(
      String words, List<Found> found, boolean nearest, int hidden, boolean offersOneOff) {}

  /**
   * What a start would do.
   *
   * @param at when it is to start, unless that is now
   * @param start carries the digest of the planned definition
   * @param edit leads back to the form
   */
  public record Plan(
      String title,
      PlanAnswer plan,
      StartRequest request,
      Optional<Instant> at,
      ActionForm start,
      ActionForm edit) {}
}
