package dev.tasuki.protocol.standing;

import dev.tasuki.runs.standing.StandingApproval;
import dev.tasuki.runs.standing.StandingBoard;
import dev.tasuki.runs.standing.StandingEvent;
import dev.tasuki.runs.view.RunView;
import java.time.Instant;
import java.util.Optional;

/** Where the standing approvals are kept and counted for all workers: in Temporal. */
public interface StandingRegistry {
  StandingBoard board();

  /**
   * Returns the approval after the event.
   *
   * @throws RunbookException as {@link StandingBoard#after}, or a passing one if nothing answers
   */
  StandingApproval apply(StandingEvent event);

  /** When Temporal was last restored from a backup, or failed over. */
  Optional<Instant> setBackAt();

  /** How a run stands; empty if it was terminated or is gone. */
  Optional<RunView> view(String run);
}
