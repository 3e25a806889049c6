package dev.tasuki.activities.script;

import dev.tasuki.values.message.Text;
import java.util.Optional;

/** What a place knows of a script that it has a reservation for. */
public sealed interface ScriptState {
  /** The reservation was unused and is now revoked: the script has not begun, and never will. */
  record NeverBegan() implements ScriptState {}

  /**
   * The script, or a process that it has left behind and that is awaited, is alive.
   *
   * @param line tells users which processes are awaited, once the script itself is gone
   */
  record Running(Optional<Text> line) implements ScriptState {
    public Running() {
      this(Optional.empty());
    }
  }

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
