package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Optional;

/** What a held run remembers of the readings of its premise since it was held. */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
@JsonFields
public final class WatchMemory {
  /** How many pauses have begun; each is longer than the one before. */
  public int pauses;

  /** The last pause is over, and the next reading has not come to its end. */
  public boolean due;

  /** That reading is under way. */
  public boolean reading;

  /**
   * How many attempts to change something the run had made when the premise last held. Those
   * attempts did not make it untrue.
   */
  public Optional<Integer> heldAfter = Optional.empty();

  /** What the last reading found, if the premise did not hold. */
  public Optional<Untrue> untrue = Optional.empty();

  /**
   * A premise that no longer holds.
   *
   * @param since the first of the readings in a row that found it so
   * @param faultIsGone false where the run's own changes may be the reason
   */
  public record Untrue(Instant since, boolean faultIsGone, String why, @Beside Text whyText) {
    public Untrue {
      whyText = Text.beside(why, whyText);
    }
  }
}
