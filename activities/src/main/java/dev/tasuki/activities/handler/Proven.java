package dev.tasuki.activities.handler;

import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.start.RunReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The verified facts about a call.
 *
 * @param aside whether the runbook defines it as an undo or {@code finally} step
 * @param requester name of whoever asked for the run, or opened it as the fix of an alert
 * @param approvers whose signed approvals were verified for this change, sorted
 * @param root the run whose start was signed, if this one runs inside it
 * @param alert the alert that started the run or its parent
 * @param occasion the run's context, such as an incident or a drill, from its signed start
 * @param secrets lists each runner with each reference to a secret that a script of the outermost
 *     run or of its children may get from it
 * @param parameters those that the call's own run was started with
 */
public record Proven(
    boolean aside,
    String requester,
    List<String> approvers,
    Optional<RunReference> root,
    Optional<AlertOrigin> alert,
    Optional<Occasion> occasion,
    Supplier<List<Map.Entry<String, String>>> secrets,
    Map<String, Object> parameters) {
  public Proven {
    approvers = List.copyOf(approvers);
  }

  /** Creates an instance for a run that names no secrets and has no parameters. */
  public Proven(
      boolean aside,
      String requester,
      List<String> approvers,
      Optional<RunReference> root,
      Optional<AlertOrigin> alert,
      Optional<Occasion> occasion) {
    this(aside, requester, approvers, root, alert, occasion, List::of, Map.of());
  }

  /** Creates an instance for a call without approvers, in a run without a parent. */
  public Proven(boolean aside, String requester) {
    this(aside, requester, List.of(), Optional.empty(), Optional.empty(), Optional.empty());
  }
}
