package dev.tasuki.runs.view.parts;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * What a run has open.
 *
 * @param held steps that wait for a responder's order
 * @param forms forms to fill in, and tasks to do by hand
 * @param locks those that the run holds or waits for
 * @param timed the change that the run will undo when its time is up
 */
public record OpenItems(
    @JsonProperty("questions") List<OpenApproval> approvals,
    List<HeldStep> held,
    List<OpenForm> forms,
    List<RunLock> locks,
    Optional<TimedChange> timed) {
  public static final OpenItems NONE = new OpenItems(List.of(), List.of(), List.of(), List.of());

  public OpenItems {
    approvals = List.copyOf(approvals);
    held = List.copyOf(held);
    forms = List.copyOf(forms);
    locks = List.copyOf(locks);
  }

  /** Those of a run without a timed change. */
  public OpenItems(
      List<OpenApproval> approvals,
      List<HeldStep> held,
      List<OpenForm> forms,
      List<RunLock> locks) {
    this(approvals, held, forms, locks, Optional.empty());
  }

  public OpenItems withLocks(List<RunLock> others) {
    return new OpenItems(approvals, held, forms, others, timed);
  }
}
