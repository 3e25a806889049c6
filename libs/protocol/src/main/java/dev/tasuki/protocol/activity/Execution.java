package dev.tasuki.protocol.activity;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.values.json.LeavesOutEmpty;
import java.time.Duration;
import java.util.Optional;

/**
 * One execution of an action that goes on at its place without a worker, such as a script or a
 * team's own workflow.
 *
 * @param number is unique in the run, so that each retry and poll has its own name
 * @param reservation absent until the run has recorded one
 * @param timeLeft how much longer it may run
 * @param started whether the place has confirmed the start, or has shown it running
 * @param previous the step's last execution whose end the run has recorded
 */
@LeavesOutEmpty
public record Execution(
    int number,
    Optional<Reserved> reservation,
    Duration timeLeft,
    Stage stage,
    boolean started,
    Optional<Reserved> previous) {
  /** Asks a cleanup to stop every execution of the step, since the run has lost track of them. */
  public static final Execution FORGOTTEN =
      new Execution(0, Optional.empty(), Duration.ZERO, Stage.STOPPING, true, Optional.empty());

  /**
   * The answer of a reservation.
   *
   * @param handle what its handler needs to find the execution again
   * @param link the page on which users can watch it
   */
  public record Reserved(String handle, Optional<String> link) {
    public Reserved(String handle) {
      this(handle, Optional.empty());
    }
  }

  /** What the run knows or wants of the execution. */
  public enum Stage {
    /** It may be running, and is left to run. */
    @JsonProperty("open")
    OPEN,
    /** It may be running, and must be stopped. */
    @JsonProperty("stopping")
    STOPPING,
    /** The run has recorded its end. */
    @JsonProperty("over")
    OVER
  }
}
