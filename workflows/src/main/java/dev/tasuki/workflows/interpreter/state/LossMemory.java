package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.protocol.activity.SentAttempts;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a run knows about lost parts of its history: resets, restores and failovers. Each step has a
 * {@link ResetMemory} besides.
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonFields
public final class LossMemory {
  /** The timestamp that identifies the latest attempt at a change; see {@link SentAttempts}. */
  private long lastSent;

  /** The timestamp of the attempt that revealed the latest loss. */
  private long lossFound;

  /** When the run learned of the latest loss, on the scale of {@link #lastSent}. */
  private long lossNoticed;

  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  private boolean mayHaveLostAbort;

  private final SortedSet<String> resets = new TreeSet<>();
  private final SortedSet<String> acknowledged = new TreeSet<>();

  public boolean any() {
    return !resets.isEmpty();
  }

  /** Whether a worker has told the run of a failover. */
  public boolean hasFailedOver() {
    return resets.stream().anyMatch(it -> Failover.versionIn(it).isPresent());
  }

  /** The run has learned of a failover, and nobody has approved or ordered anything since. */
  public boolean mayHaveLostAbort() {
    return mayHaveLostAbort;
  }

  /** The resets that a responder has acknowledged. They no longer block repeatable steps. */
  public List<String> acknowledged() {
    return List.copyOf(acknowledged);
  }

  /** The attempts of a step that a worker may take for known. */
  public SentAttempts knownTo(ResetMemory step) {
    return step.sent().afterLossFoundAt(lossFound);
  }

  public boolean hasSentSinceLoss(ResetMemory step) {
    return step.sent().latest() > lossNoticed;
  }

  /** Gives the step's next attempt a timestamp that no other attempt of the run has. */
  public void stamp(ResetMemory step, Instant now) {
    lastSent = Math.max(lastSent + 1, now.toEpochMilli());
    step.sending(lastSent);
  }

  /** Records the reset that a worker has refused the step for, and returns whether it is new. */
  public boolean notice(String reset, ResetMemory step, Instant now) {
    boolean isNew = resets.add(reset);
    if (isNew) {
      lossFound = step.sent().latest();
      lossNoticed = Math.max(lastSent, now.toEpochMilli());
      mayHaveLostAbort |= Failover.versionIn(reset).isPresent();
    }
    step.notice(reset, now);
    return isNew;
  }

  public void acknowledge(String reset) {
    acknowledged.add(reset);
  }

  /** A user has approved or ordered something, and so does not take the run for aborted. */
  public void ruleOutLostAbort() {
    mayHaveLostAbort = false;
  }
}
