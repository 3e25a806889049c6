package dev.tasuki.testrunner;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The default gate policy when {@code tasuki.yml} has none: one approval from the target's owner,
 * or two from {@code dangerous} up, plus the runbook's own approvers. Requests and approvals each
 * expire after an hour.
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
