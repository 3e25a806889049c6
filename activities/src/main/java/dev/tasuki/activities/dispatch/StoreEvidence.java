package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.evidence.StepEvidence;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.EvidenceReference;
import dev.tasuki.protocol.activity.EvidenceRequest;
import dev.tasuki.runs.payload.PayloadStore;
import java.util.Optional;

/** Stores evidence that a handler could not store before it returned. */
public final class StoreEvidence implements EngineActivity<EvidenceRequest, EvidenceReference> {
  private final StepEvidence sealing;

  /** Without a store, every step that asks for evidence fails. */
  public StoreEvidence(Optional<PayloadStore> store) {
    this.sealing = new StepEvidence(store);
  }

  @Override
  public String name() {
    return ActivityNames.EVIDENCE;
  }

  @Override
  public Class<EvidenceRequest> input() {
    return EvidenceRequest.class;
  }

  @Override
  public EvidenceReference run(EvidenceRequest request) {
    return sealing.seal(request);
  }
}
