package dev.tasuki.worker.pause;

import dev.tasuki.protocol.failover.Replication;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.workflows.pause.recovery.SwitchesFollower;
import dev.tasuki.workflows.pause.recovery.SwitchesRecovery;

/** Reads the board of the switches' workflow, with failures as a worker reports them. */
public final class TemporalSwitchboard implements SwitchboardSource {
  private final SwitchesFollower follower;

  public TemporalSwitchboard(SwitchesRecovery recovery) {
    this.follower = recovery.follower();
  }

  @Override
  public Switchboard read(Replication replication, Failover.Fencing fencing) {
    try {
      return follower.read(replication, fencing);
    } catch (RunbookException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new RunbookException(
          RunbookError.TEMPORAL_UNREACHABLE, Text.of("pause.unreadable", CauseText.message(e)), e);
    }
  }
}
