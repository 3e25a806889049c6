package dev.tasuki.workflows.pause.recovery;

import dev.tasuki.runs.pause.OrderReplay;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.pause.SwitchboardCopies;
import dev.tasuki.runs.pause.SwitchboardCopies.Copy;
import dev.tasuki.values.error.RunbookException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is known of the board outside Temporal.
 *
 * @param copy from the journal
 * @param unread why the journal could not be read
 * @param mark the highest revision that the payload store knows
 * @param seen what this process read last
 */
record KeptBoard(
    Copy copy,
    Optional<RunbookException> unread,
    Optional<Integer> mark,
    Optional<Switchboard> seen) {
  /** The mark comes first: it is written last, so it is never ahead of a journal that is whole. */
  static KeptBoard read(SwitchboardCopies copies, RevisionMarks marks, Optional<Switchboard> seen) {
    Optional<Integer> mark = marks.highest();
    try {
      return new KeptBoard(copies.read(), Optional.empty(), mark, seen);
    } catch (RunbookException e) {
      return new KeptBoard(Copy.NONE, Optional.of(e), mark, seen);
    }
  }

  /** The highest revision that is known to have been in force; empty if there was no board. */
  Optional<Integer> revision() {
    return Stream.of(mark, copy.board().map(Switchboard::revision), seen.map(Switchboard::revision))
        .flatMap(Optional::stream)
        .max(Integer::compare);
  }

  /** Whether the journal has that revision, so that nothing is missing. */
  boolean complete() {
    return copy.board().isPresent() && copy.board().map(Switchboard::revision).equals(revision());
  }

  /** The latest board that is at hand, with the orders that came after it. */
  Switchboard rebuilt(Instant now) {
    Switchboard latest =
        seen.filter(mine -> mine.revision() > copy.board().map(Switchboard::revision).orElse(-1))
            .or(copy::board)
            .orElseGet(() -> Switchboard.empty(now));
    return OrderReplay.of(latest, copy.orders()).board();
  }
}
