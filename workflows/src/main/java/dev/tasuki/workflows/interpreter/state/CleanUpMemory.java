package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.LeftOpen;

/**
 * What an attempt has left open, until a worker confirms that it is closed.
 *
 * @param call the attempt's own, because a responder may change the step's inputs afterwards
 */
public record CleanUpMemory(String action, ActionCall call, LeftOpen open, Stage stage) {
  /** The latest cleanup call that was made. */
  public enum Stage {
    @JsonProperty("none")
    NONE,
    @JsonProperty("first")
    FIRST,
    /** No worker has answered the first call, so this one waits for a worker to come back. */
    @JsonProperty("patient")
    PATIENT,
    @JsonProperty("last")
    LAST
  }

  public CleanUpMemory at(Stage next) {
    return new CleanUpMemory(action, call, open, next);
  }
}
