package dev.tasuki.protocol.api;

import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.parts.OpenApproval;
import java.util.Optional;
import java.util.UUID;

/**
 * {@code POST /api/v1/runs/ID/decisions}; {@code digest} whole or a prefix of at least 8
 * hexadecimal digits.
 *
 * @param confirmation the name of the target, typed, where the approval request asks for it
 * @param breakGlass whether the person passes the gate alone, to be reviewed by another
 */
public record DecisionRequest(
    String gate,
    int revision,
    String digest,
    Verdict verdict,
    String reason,
    String clickId,
    Optional<String> confirmation,
    boolean breakGlass) {
  /** A new click on this approval request. */
  public static DecisionRequest on(OpenApproval request, Verdict verdict, String reason) {
    return new DecisionRequest(
        request.gate(),
        request.revision(),
        request.digest(),
        verdict,
        reason,
        UUID.randomUUID().toString());
  }

  /** A plain answer. */
  public DecisionRequest(
      String gate, int revision, String digest, Verdict verdict, String reason, String clickId) {
    this(gate, revision, digest, verdict, reason, clickId, Optional.empty(), false);
  }
}
