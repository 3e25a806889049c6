package dev.tasuki.workflows.interpreter.state;

import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** What the run remembers of an {@link Execution}, from its reservation until its release. */
@JsonFields
public final class ExecutionMemory {
  public int number;
  public Optional<Execution.Reserved> reservation = Optional.empty();

  /** How long it may run, counted from its start. */
  public Duration limit = Duration.ZERO;

  public Optional<Instant> deadline = Optional.empty();

  /** The failure of the start call. It matters if nothing began, or if it reports a reset. */
  public Optional<CallFailure> startFailure = Optional.empty();

  public boolean startConfirmed;
  public boolean seenRunning;

  /** Whether a worker was asked to stop it. */
  public boolean stopping;

  /** The failures to attach or stop since the last success, except those that are waited out. */
  public int failures;

  public Optional<Instant> unreachableSince = Optional.empty();
}
