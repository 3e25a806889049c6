package dev.tasuki.workflows.history;

import java.time.Instant;

/**
 * The context that a value was written for. It is stored unencrypted beside the value, and the
 * proof (an HMAC) covers both.
 *
 * @param key the name of the history key
 * @param workflow the id of its workflow; empty for none
 * @param use such as {@code signal leave} or {@code answer kubernetes.cordon}; empty for the
 *     workflow's own values
 * @param call the id of one activity call or signal; otherwise empty
 */
record ProofLabel(String key, String workflow, String use, String call, Instant at) {
  boolean isFor(String workflowId, String wantedUse) {
    return workflow.equals(workflowId) && use.equals(wantedUse);
  }
}
