package dev.tasuki.workflows.payload;

import dev.tasuki.values.error.RunbookException;

/**
 * Thrown when a workflow task cannot read or store a payload. It is an {@code Error} because the
 * SDK would treat an exception as an activity's failure, or as a validator's rejection of an
 * update. An error always fails the task, so Temporal retries it and the run continues once the
 * store is back.
 */
final class PayloadFailure extends Error {
  private static final long serialVersionUID = 1L;

  PayloadFailure(RunbookException outage) {
    super(outage.error().id() + ": " + outage.getMessage(), outage);
  }
}
