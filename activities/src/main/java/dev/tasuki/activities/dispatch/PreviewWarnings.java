package dev.tasuki.activities.dispatch;

import dev.tasuki.activity.Attempt;
import dev.tasuki.attempt.Look;
import dev.tasuki.catalogue.ContractFacts;

/** Adds to the preview of any action what its handler does not know. */
@FunctionalInterface
public interface PreviewWarnings {
  PreviewWarnings NONE = (look, _, _) -> look;

  /** Returns the preview with further effects, and with the same facts. */
  Look addedTo(Look look, ContractFacts call, Attempt attempt);
}
