package dev.tasuki.activities.script;

import java.util.List;

/**
 * The state of a script and its new output, which the place bounds. An observation of a script that
 * is over has all the remaining output that the place has kept.
 */
public record ScriptObservation(
    ScriptState state, List<OutputChunk> stdout, List<OutputChunk> stderr) {
  public ScriptObservation {
    stdout = List.copyOf(stdout);
    stderr = List.copyOf(stderr);
  }

  /** An observation without output. */
  public ScriptObservation(ScriptState state) {
    this(state, List.of(), List.of());
  }
}
