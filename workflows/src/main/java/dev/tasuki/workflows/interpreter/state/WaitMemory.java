package dev.tasuki.workflows.interpreter.state;

import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Instant;
import java.util.Optional;

/** What a read with {@code until} has seen so far. */
@JsonFields
public final class WaitMemory {
  private Optional<Instant> holdsSince = Optional.empty();
  private boolean gaveUp;

  /** Since when the condition has held without a break. */
  public Optional<Instant> holdsSince() {
    return holdsSince;
  }

  public void observe(boolean holds, Instant now) {
    holdsSince = holds ? Optional.of(holdsSince.orElse(now)) : Optional.empty();
  }

  public boolean gaveUp() {
    return gaveUp;
  }

  public void giveUp() {
    gaveUp = true;
  }

  /** Begins a new wait, and returns whether the last one had given up. */
  public boolean restart() {
    boolean before = gaveUp;
    gaveUp = false;
    holdsSince = Optional.empty();
    return before;
  }
}
