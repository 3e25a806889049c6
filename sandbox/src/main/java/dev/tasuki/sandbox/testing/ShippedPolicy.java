package dev.tasuki.sandbox.testing;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Who may pass a gate where {@code tasuki.yml} says nothing of policy: the target's owner, two of
 * them from {@code dangerous} up, within an hour, for an hour; and whom the runbook asks beside.
 */
final class ShippedPolicy {
  private static final Duration HOUR = Duration.ofHours(1);

  private ShippedPolicy() {}

  /** A run without a target has no owner to ask; the runbook's owner takes that part. */
  static GatePolicy of(GateRequest request, String runbookOwner) {
    String owner = request.target().isPlace() ? request.target().owner() : runbookOwner;
    int number = request.risk().atLeast(Risk.DANGEROUS) ? 2 : 1;
    List<List<String>> approvals = new ArrayList<>();
    for (int i = 0; i < number; i++) {
      approvals.add(List.of(owner));
    }
    int narrowed = 0;
    for (String asked : request.runbookApprovers()) {
      String group = asked.equals("@owner") ? owner : asked;
      if (group.equals(owner) && narrowed < number) {
        narrowed++;
      } else {
        approvals.add(List.of(group));
      }
    }
    return new GatePolicy(approvals, HOUR, HOUR);
  }
}
