package dev.tasuki.starter.client;

import dev.tasuki.starter.run.RunTimeline;
import java.util.Optional;

/**
 * How far a client has been told of a run.
 *
 * @param told how many states
 * @param over whether nothing more is to be told
 */
public record CallbackProgress(
    String run,
    RunTimeline.Position read,
    int told,
    Optional<RunTimeline.Entered> last,
    boolean over) {
  /** A reset copies events that were told already into a new execution. */
  boolean isNews(RunTimeline.Entered state) {
    return last.filter(
            before ->
                before.state().equals(state.state())
                    || (!state.ended() && state.at().isBefore(before.at())))
        .isEmpty();
  }
}
