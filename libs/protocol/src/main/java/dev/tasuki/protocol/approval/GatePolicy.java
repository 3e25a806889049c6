package dev.tasuki.protocol.approval;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.runs.signed.BreakGlass;
import dev.tasuki.runs.signed.ContainFirst;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Who may pass a gate, by the stricter of runbook and policy.
 *
 * @param approvals one entry for each approval that is needed, each by another person: the groups
 *     of which one is enough for it
 * @param expires how long the approval request stays open
 * @param validFor how long after the last decision a step's first attempt may start
 * @param escalation groups that are paged, and may decide as well, once nobody has answered in time
 * @param breakGlass who may pass it alone with a reason; empty where nobody may
 * @param contain what begins without an approval and is reviewed afterwards; empty for nothing
 * @param rolloutLimit how long an approval lasts at most while its run keeps working
 * @param standing whether the installation allows any standing approval, so that a run asks for one
 */
public record GatePolicy(
    List<List<String>> approvals,
    Duration expires,
    Duration validFor,
    List<String> escalation,
    Optional<BreakGlass> breakGlass,
    Optional<ContainFirst> contain,
    Optional<Duration> rolloutLimit,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean standing) {
  public GatePolicy {
    approvals = approvals.stream().map(List::copyOf).toList();
    escalation = List.copyOf(escalation);
  }

  /** One without a limit of its own for rollouts. */
  public GatePolicy(
      List<List<String>> approvals,
      Duration expires,
      Duration validFor,
      List<String> escalation,
      Optional<BreakGlass> breakGlass,
      Optional<ContainFirst> contain) {
    this(approvals, expires, validFor, escalation, breakGlass, contain, Optional.empty(), false);
  }

  /** One under which nothing begins without an approval. */
  public GatePolicy(
      List<List<String>> approvals,
      Duration expires,
      Duration validFor,
      List<String> escalation,
      Optional<BreakGlass> breakGlass) {
    this(approvals, expires, validFor, escalation, breakGlass, Optional.empty());
  }

  /** One that neither escalates nor can be broken. */
  public GatePolicy(List<List<String>> approvals, Duration expires, Duration validFor) {
    this(approvals, expires, validFor, List.of(), Optional.empty());
  }

  /** Once it has escalated: each approval may come from the groups that were paged, too. */
  public GatePolicy escalated() {
    List<List<String>> wider =
        approvals.stream()
            .map(groups -> Stream.concat(groups.stream(), escalation.stream()).distinct().toList())
            .toList();
    return new GatePolicy(
        wider, expires, validFor, escalation, breakGlass, contain, rolloutLimit, standing);
  }
}
