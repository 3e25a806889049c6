package dev.tasuki.protocol.api;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What came of one start of a schedule, or of several in a row that had no run.
 *
 * @param at when the run started, or else when its absence was last noticed
 * @param state as {@link RunState#shown}, or one of the constants here
 * @param count the number of starts, which is 1 for a run
 * @param messageText what went wrong; empty if nothing did
 */
public record ScheduleResult(
    Instant at,
    String state,
    Optional<String> run,
    long count,
    @WithEnglish("message") Text messageText) {

  /** A diagnosis has named a cause, or proposed a fix. */
  public static final String FAULT_FOUND = "fault-found";

  /** The previous start had not finished. */
  public static final String SKIPPED = "skipped";

  /** Its {@code catch-up} had passed. */
  public static final String MISSED = "missed";

  /** The start was refused before there was a run. */
  public static final String NOT_STARTED = "not-started";

  /** Temporal no longer has the run, and its end was not seen. */
  public static final String LOST = "lost";

  public boolean open() {
    return Stream.of(RunState.values()).anyMatch(it -> !it.ended() && it.word().equals(state));
  }

  public boolean succeeded() {
    return state.equals(RunState.DONE.word()) || state.equals(RunState.NO_ACTION.word());
  }

  public boolean needsAttention() {
    return open() ? state.equals(RunState.HELD.word()) : !succeeded();
  }

  /** Its state and count. A state of a newer release keeps its word. */
  public Text inWords() {
    Text words =
        Stream.of("schedules.result." + state, "view.run." + state)
            .filter(Text::exists)
            .findFirst()
            .map(Text::of)
            .orElseGet(() -> Text.literal(state));
    return count > 1 ? Text.of("schedules.times", words, count) : words;
  }
}
