package dev.tasuki.workflows.interpreter.state;

import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

@JsonFields
public final class LockMemory {
  /** The path of the step that declares the lock; empty for the whole body. */
  public String owner = "";

  /** The paths of other steps that need the lock. It is kept until the last one has ended. */
  public List<String> sharers = List.of();

  public boolean held;
  public Instant since = Instant.EPOCH;

  /** The time of the request. Updates about earlier requests are ignored. */
  public Instant asked = Instant.EPOCH;

  /** Whether a reset has made it uncertain who holds the lock, so it must be requested again. */
  public boolean lost;

  /** The reported position in the queue, from 1; 0 if it is unknown. */
  public int place;

  /** Another run that holds the lock. This run waits for it, or shares the lock with it. */
  public Optional<String> holder = Optional.empty();

  /** Paths of all steps that rely on it, the owner first. */
  public Stream<String> users() {
    return Stream.concat(Stream.of(owner), sharers.stream());
  }

  /** Replaces the steps that need the lock. The list must not be empty. */
  public void usedBy(List<String> paths) {
    owner = paths.getFirst();
    sharers = List.copyOf(paths.subList(1, paths.size()));
  }
}
