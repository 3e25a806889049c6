package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.protocol.activity.Look;

/** Adds to the preview of any action what its handler does not know. */
@FunctionalInterface
public interface PreviewWarnings {
  PreviewWarnings NONE = (look, _, _) -> look;

  /** Returns the preview with further effects, and with the same facts. */
  Look addedTo(Look look, ContractFacts call, Attempt attempt);

  default PreviewWarnings andThen(PreviewWarnings next) {
    return (look, call, attempt) -> next.addedTo(addedTo(look, call, attempt), call, attempt);
  }
}
