package dev.tasuki.protocol.activity;

import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.json.LeavesOutEmpty;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The origin of a run. It survives a Temporal reset, and so is used to detect one.
 *
 * @param originalRunId the Temporal run id that the execution started with; a different current id
 *     means that it was reset. A child started after its parent's reset has the parent's. Absent in
 *     the usual case, where it is the first id of the chain
 * @param since when the run, or its parent, was requested
 * @param under the ancestors that wait for this run, nearest first
 * @param setBackAs for a run that was reset and then continued as new, the run id that identifies
 *     the reset, so that decisions about it stay valid
 */
@LeavesOutEmpty
public record Lineage(
    Optional<String> originalRunId,
    Instant since,
    List<RunReference> under,
    Optional<String> setBackAs) {
  public Lineage {
    under = List.copyOf(under);
  }

  /** Of a run that no other one waits for and that was not continued after a reset. */
  public Lineage(Optional<String> originalRunId, Instant since) {
    this(originalRunId, since, List.of(), Optional.empty());
  }

  /** The run id to compare with the original one. If they differ, the run was reset. */
  public String comparedTo(String runId) {
    return setBackAs.orElse(runId);
  }

  /**
   * Whether the run was set back.
   *
   * @param firstRunId of its chain
   * @param runId that it has now
   */
  public boolean setBack(String firstRunId, String runId) {
    return !originalRunId.orElse(firstRunId).equals(comparedTo(runId));
  }
}
