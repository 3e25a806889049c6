package dev.tasuki.runbook.library;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.plan.HighestRisk;

/** Tells the runbooks that change a system from those that do not. */
final class Fixes {
  private Fixes() {}

  /** False for one that only reads, and for one that only reminds of a temporary measure. */
  static boolean is(CheckedRunbook runbook) {
    return HighestRisk.of(runbook.pin()) != Risk.READ && !onlyReminds(runbook);
  }

  private static boolean onlyReminds(CheckedRunbook runbook) {
    return runbook.definition().temporary().isPresent()
        && runbook.calls().stream()
            .allMatch(call -> call.action().equals("people.notify") || call.risk() == Risk.READ);
  }
}
