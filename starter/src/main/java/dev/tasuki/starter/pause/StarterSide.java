package dev.tasuki.starter.pause;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.workflows.failover.SideWatch;
import io.temporal.serviceclient.WorkflowServiceStubs;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;

/** Keeps the starter of a standby from taking what is meant for the active one. */
@Singleton
public final class StarterSide {
  private final PayloadStores witness;
  private final SideWatch side;

  StarterSide(TasukiConfiguration configuration, Secrets secrets, WorkflowServiceStubs temporal) {
    this.witness = PayloadStores.ofWitness(configuration, secrets);
    // Only a worker can say in the journal that this side has stopped changing things.
    this.side = SideWatch.of(configuration, temporal, witness.store(), Journal.NONE);
  }

  /** See {@link SideWatch#checkIn}. Returns whether this side is the active one. */
  public boolean checkIn() {
    side.checkIn();
    return side.standingBy().isEmpty();
  }

  @PreDestroy
  void end() {
    witness.close();
  }
}
