package dev.tasuki.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.Optional;

/** What the run remembers of one lock that it has or wants. */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
@JsonFields
public final class LockMemory {
  /** Path of the step that names it; empty for the whole body. */
  public String owner = "";

  public boolean held;
  public Instant since = Instant.EPOCH;

  /** When the run asked for it; what the lock says of an earlier request counts no more. */
  public Instant asked = Instant.EPOCH;

  /** It was held, and whether it still is, only the lock knows: it is asked for anew. */
  public boolean lost;

  /** In the queue, from 1, when it was asked for; 0 if that is not known. */
  public int place;

  /** Another run that has it: this one waits for that, or shares what that has. */
  public Optional<String> holder = Optional.empty();
}
