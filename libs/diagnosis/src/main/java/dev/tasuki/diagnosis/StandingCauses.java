package dev.tasuki.diagnosis;

import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import java.util.Set;

/**
 * Causes that can stand beside an outage for days, and so say nothing of whether its fix worked.
 */
final class StandingCauses {
  private StandingCauses() {}

  /** False for a cause in the very object whose recovery is checked. */
  static boolean include(Cause cause, Diagnose.Input asked) {
    if (cause.object().equals(asked.of())) {
      return false;
    }
    boolean ofATask = cause.reason().equals("pod-failed") && cause.object().startsWith("Pod/");
    boolean ofARelease =
        cause.reason().equals("controller") && cause.object().startsWith("Canary.");
    return ofATask || ofARelease || Set.of("suspended", "load-balancer").contains(cause.reason());
  }
}
