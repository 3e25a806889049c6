package dev.tasuki.activities.script;

import dev.tasuki.values.message.Text;

/** What a place knows of a script that it has a reservation for. */
public sealed interface ScriptState {
  /** The reservation was unused and is now revoked: the script has not begun, and never will. */
  record NeverBegan() implements ScriptState {}

  /** The script, or a process of it whose supervisor is gone, is alive. */
  record Running() implements ScriptState {}

  /**
   * The script has ended by itself.
   *
   * @param outputs the content of {@code $TASUKI_OUTPUT}, which may hold secrets
   * @param outputsCut whether that file was longer than the place returns
   */
  record Ended(int exitCode, String outputs, boolean outputsCut) implements ScriptState {
    @Override
    public String toString() {
      return "ended with exit code " + exitCode;
    }
  }

  /** The script was ended by {@link ScriptPlace#stop} or by its time limit. */
  record Stopped() implements ScriptState {}

  /** The place has neither a living script nor its result, as after a reboot. */
  record Lost(Text why) implements ScriptState {}
}
