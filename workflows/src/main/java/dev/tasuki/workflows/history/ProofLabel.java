package dev.tasuki.workflows.history;

import java.time.Instant;

/**
 * What a value was written for. It stands beside the value in clear text, and the proof is over
 * both.
 *
 * @param key name of the history key
 * @param workflow id of the workflow that it belongs to; empty for none
 * @param use such as {@code signal leave} or {@code answer kubernetes.cordon}; empty for the
 *     workflow's own values
 * @param call names one call of an activity, or one signal; else empty
 */
record ProofLabel(String key, String workflow, String use, String call, Instant at) {
  boolean isFor(String workflowId, String wantedUse) {
    return workflow.equals(workflowId) && use.equals(wantedUse);
  }
}
