package dev.tasuki.workflows.interpreter.state;

import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Instant;
import java.util.Optional;

/** What a run knows about cancellations from outside Tasuki. */
@JsonFields
public final class CancellationMemory {
  /** How many there were, which is the revision of the question. */
  public int count;

  /** Since when a member is asked; empty once one has answered. */
  public Optional<Instant> asksSince = Optional.empty();

  /** Whether a starter was last told to pause the run. */
  public boolean pauseSent;
}
