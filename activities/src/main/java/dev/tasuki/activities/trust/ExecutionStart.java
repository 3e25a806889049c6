package dev.tasuki.activities.trust;

import dev.tasuki.protocol.activity.Descent;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import java.time.Instant;
import java.util.Optional;

/**
 * The first event of a workflow execution.
 *
 * @param type the workflow type
 * @param firstRunId the run id of the first execution in its chain
 * @param at when the execution began, by the server's clock
 * @param input absent if the workflow's input is not the start of a run
 * @param inputDigest the digest of the input's bytes
 * @param parent the execution that started this one
 * @param failoverVersion that the namespace had then; 0 if it was not global
 */
public record ExecutionStart(
    String workflowId,
    String runId,
    String type,
    String taskQueue,
    String firstRunId,
    Instant at,
    Optional<Input> input,
    String inputDigest,
    Optional<Parent> parent,
    long failoverVersion) {
  /**
   * A run's input.
   *
   * @param carried whether it carries state over from an earlier execution
   * @param digest the definition's digest, computed once
   * @param descent present only if a proof covers the input
   */
  public record Input(
      Signed<StartRecord> start,
      PinnedRunbook runbook,
      boolean carried,
      String digest,
      Optional<Descent> descent) {
    public Input(Signed<StartRecord> start, PinnedRunbook runbook, boolean carried) {
      this(start, runbook, carried, runbook.digest(), Optional.empty());
    }

    public Input(Signed<StartRecord> start, PinnedRunbook runbook) {
      this(start, runbook, false);
    }
  }

  public record Parent(String workflowId, String runId) {}
}
