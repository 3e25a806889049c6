package dev.tasuki.worker;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.switchboard.Switchboard;
import dev.tasuki.switches.recovery.SwitchesFollower;
import dev.tasuki.switches.recovery.SwitchesRecovery;

/** Reads the board of the switches' workflow, with failures as a worker reports them. */
final class TemporalSwitchboard implements SwitchboardSource {
  private final SwitchesFollower follower;

  TemporalSwitchboard(SwitchesRecovery recovery) {
    this.follower = recovery.follower();
  }

  @Override
  public Switchboard read() {
    try {
      return follower.read();
    } catch (RunbookException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new RunbookException(
          RunbookError.TEMPORAL_UNREACHABLE,
          "what is paused could not be read: " + e.getMessage(),
          e);
    }
  }
}
