package dev.tasuki.activities.evidence;

import dev.tasuki.protocol.activity.EvidenceReference;
import dev.tasuki.protocol.activity.EvidenceRequest;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.payload.PayloadStoreException;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Stores a step's input and output as canonical JSON. */
public final class StepEvidence {
  private final Optional<PayloadStore> store;

  /**
   * Into a store.
   *
   * @param store absent where none is configured: then a step with evidence fails
   */
  public StepEvidence(Optional<PayloadStore> store) {
    this.store = store;
  }

  /**
   * Where it is now.
   *
   * @throws RunbookException {@code CONFIGURATION_INVALID} without a store, {@code
   *     TARGET_TRANSIENT} when it cannot be written
   */
  public EvidenceReference seal(EvidenceRequest request) {
    if (store.isEmpty()) {
      throw new RunbookException(RunbookError.CONFIGURATION_INVALID, Text.of("evidence.no-store"));
    }
    try {
      byte[] bytes = Json.write(request).getBytes(StandardCharsets.UTF_8);
      return new EvidenceReference(store.get().put(bytes));
    } catch (PayloadStoreException e) {
      throw new RunbookException(
          RunbookError.TARGET_TRANSIENT,
          Text.of("evidence.unwritten", store.get().place(), CauseText.message(e)),
          e);
    }
  }
}
