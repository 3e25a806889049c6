package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the run remembers of the readings of its premise. */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
@JsonFields
public final class PremiseMemory {
  /** How often a new reading was asked for. */
  public int asked;

  /** What {@link #asked} was when the reading began that is under way; 0 if none is. */
  public int reading;

  /** The same of the last reading that has come to its end. */
  public int read;

  /** Why that one does not say whether the premise holds; absent where it holds. */
  public Optional<Failure> trouble = Optional.empty();

  /** Paths of gates whose approval requests are prepared once it is known. */
  public List<String> gates = new ArrayList<>();

  /** What the run has seen since it was held; absent while it is not. */
  public Optional<WatchMemory> watch = Optional.empty();

  /** Why a reading gave no answer. */
  public record Failure(RunbookError code, String why, @Beside Text whyText) {
    public Failure {
      whyText = Text.beside(why, whyText);
    }
  }
}
