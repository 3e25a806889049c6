package dev.tasuki.workflows.interpreter.state;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The state of a run's premise checks. */
@JsonFields
public final class PremiseMemory {
  /** The number of checks requested so far. */
  public int asked;

  /** The value of {@link #asked} when the current check started; 0 if none is running. */
  public int reading;

  /** The value of {@link #asked} when the last completed check started. */
  public int read;

  /** The reason why the last check was inconclusive, if it was. */
  public Optional<Failure> trouble = Optional.empty();

  /** The paths of the gates whose approval requests wait for the check. */
  public List<String> gates = new ArrayList<>();

  /** The periodic checks of a held run; absent while the run is not held. */
  public Optional<WatchMemory> watch = Optional.empty();

  public record Failure(RunbookError code, @WithEnglish("why") Text whyText) {}
}
