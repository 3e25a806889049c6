package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.util.List;

/** The reason why a step waits for a responder, and the commands that it accepts. */
public record Hold(
    int revision,
    Kind kind,
    RunbookError code,
    @WithEnglish("why") Text whyText,
    boolean unknown,
    List<WayOn> ways,
    Instant since) {
  public Hold {
    ways = List.copyOf(ways);
  }

  public enum Kind {
    /** The step failed or timed out. */
    @JsonProperty("step")
    STEP,
    /** The approval request could not be prepared, expired, or was denied. */
    @JsonProperty("gate")
    GATE,
    /** A group timed out. */
    @JsonProperty("group")
    GROUP,
    /** The run exceeded its {@code max-duration}. */
    @JsonProperty("max-duration")
    MAX_DURATION,
    /** The outcome of the last attempt is unknown. */
    @JsonProperty("unknown")
    UNKNOWN,
    /** The run was reset, and no responder has allowed it to repeat its changes yet. */
    @JsonProperty("reset")
    RESET,
    /** A freeze blocks the change. The step resumes automatically when the freeze ends. */
    @JsonProperty("freeze")
    FREEZE,
    /** The undo may itself do harm, so a responder must confirm it. */
    @JsonProperty("undo-asked")
    UNDO_ASKED,
    /** An undo needs an output of its change, which is not known. */
    @JsonProperty("undo-values")
    UNDO_VALUES,
    /** The undo steps would use another target or other values than their change did. */
    @JsonProperty("undo-misfit")
    UNDO_MISFIT,
    /** A cleanup would go to another place, or call another file, than it is bound to. */
    @JsonProperty("rebound")
    REBOUND,
    /** Somebody has changed the values that the undo of a timed change would overwrite. */
    @JsonProperty("changed-meanwhile")
    CHANGED_MEANWHILE,
    /** An undo failed. */
    @JsonProperty("debt")
    DEBT
  }
}
