package dev.tasuki.protocol.activity;

import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.RunReference;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Traces a run to its signed start after Temporal has deleted its first execution or an ancestor.
 * Only runs write it, into the proven input of their next execution or of a child.
 *
 * @param start of the run at the root
 * @param began when the first execution of that run began, by Temporal's clock
 * @param ancestors the parent, and so on up to the root
 * @param boundTo a run id that Temporal has chosen, so that a copy of the input proves nothing
 */
public record Descent(
    Signed<StartRecord> start, Instant began, List<RunReference> ancestors, String boundTo) {

  public Descent {
    ancestors = List.copyOf(ancestors);
  }

  /** Whether it was written for this execution. */
  public boolean fits(boolean carried, String firstRunId, Optional<String> parentRunId) {
    return carried ? boundTo.equals(firstRunId) : parentRunId.equals(Optional.of(boundTo));
  }

  public Descent forNext(String firstRunId) {
    return new Descent(start, began, ancestors, firstRunId);
  }

  public Descent forChild(RunReference parent, String parentRunId) {
    return new Descent(
        start, began, Stream.concat(Stream.of(parent), ancestors.stream()).toList(), parentRunId);
  }
}
