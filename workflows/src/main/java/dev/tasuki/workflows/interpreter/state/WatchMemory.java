package dev.tasuki.workflows.interpreter.state;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Instant;
import java.util.Optional;

/** The state of the periodic premise checks since the run was held. */
@JsonFields
public final class WatchMemory {
  /** The number of delays started so far, which selects the length of the next one. */
  public int pauses;

  /** Whether the delay has elapsed and the next check has not completed. */
  public boolean due;

  /** Whether a check is in progress. */
  public boolean reading;

  /** The count of change attempts when the premise was last true. They did not make it false. */
  public Optional<Integer> heldAfter = Optional.empty();

  /** What the last reading found, if the premise did not hold. */
  public Optional<Untrue> untrue = Optional.empty();

  /**
   * A premise that has become false.
   *
   * @param since the time of the first consecutive check that found it false
   * @param faultIsGone false where the run's own changes may be the reason
   */
  public record Untrue(Instant since, boolean faultIsGone, @WithEnglish("why") Text whyText) {}
}
