package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the run remembers of one lock that it has or wants. */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
@JsonFields
public final class LockMemory {
  /** Path of the step that names it; empty for the whole body. */
  public String owner = "";

  /** Paths of other steps that name it too and rely on it; it is kept until the last is over. */
  public List<String> sharers = List.of();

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

  /** Paths of all steps that rely on it, the owner first. */
  public Stream<String> users() {
    return Stream.concat(Stream.of(owner), sharers.stream());
  }

  /** It is for these steps from now on; at least one. */
  public void usedBy(List<String> paths) {
    owner = paths.getFirst();
    sharers = List.copyOf(paths.subList(1, paths.size()));
  }
}
