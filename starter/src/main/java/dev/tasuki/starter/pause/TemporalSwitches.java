package dev.tasuki.starter.pause;

import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.pause.SwitchboardCopies;
import dev.tasuki.starter.run.TemporalFailures;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import dev.tasuki.workflows.pause.recovery.SwitchesRecovery;
import java.time.Instant;
import java.util.Optional;

/** The record of what is paused, in Temporal, with failures as the starter reports them. */
public final class TemporalSwitches {
  private final SwitchesRecovery recovery;

  public TemporalSwitches(SwitchesRecovery recovery) {
    this.recovery = recovery;
  }

  Switchboard board() {
    try {
      return recovery.board();
    } catch (RuntimeException e) {
      throw TemporalFailures.ofWorker(e, SwitchesWorkflow.ID, Text.of("no-worker.pauses"));
    }
  }

  /** Sees that the workflow runs; call it before an order is signed, and so journalled. */
  void ready() {
    try {
      recovery.ensureOpen();
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, SwitchesWorkflow.ID);
    }
  }

  /** Takes over the pauses and freezes that only the other side's journal has. */
  void adopt(SwitchboardCopies other) {
    recovery.adopt(other);
  }

  /** When the execution that runs now began; empty if none runs. */
  Optional<Instant> started() {
    try {
      return recovery.started();
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, SwitchesWorkflow.ID);
    }
  }
}
