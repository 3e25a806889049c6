package dev.tasuki.starter.client;

import dev.tasuki.starter.run.RunTimeline;
import java.util.Optional;

/**
 * The progress of a run's callbacks to a client.
 *
 * @param told the number of states delivered
 * @param over whether delivery is complete
 */
public record CallbackProgress(
    String run,
    RunTimeline.Position read,
    int told,
    Optional<RunTimeline.Entered> last,
    boolean over) {
  /** A reset copies events that were told already into a new execution. */
  boolean isStatusUpdate(RunTimeline.Entered state) {
    return last.filter(before ->
            before.state().equals(state.state())
                || (!state.ended() && state.at().isBefore(before.at())))
        .isEmpty();
  }
}
