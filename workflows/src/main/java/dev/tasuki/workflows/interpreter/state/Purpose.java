package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The purpose of a pending call or timer, which selects the callback for its result. */
public enum Purpose {
  @JsonProperty("attempt")
  ATTEMPT(Meanwhile.WORKS),
  @JsonProperty("look")
  LOOK(Meanwhile.WORKS),
  @JsonProperty("reset-check")
  RESET_CHECK(Meanwhile.WORKS),
  @JsonProperty("probe")
  PROBE(Meanwhile.WORKS),
  @JsonProperty("reserve")
  RESERVE(Meanwhile.WORKS),
  @JsonProperty("start")
  START(Meanwhile.WORKS),
  @JsonProperty("follow")
  FOLLOW(Meanwhile.WORKS),
  @JsonProperty("follow-again")
  FOLLOW_AGAIN(Meanwhile.WORKS),
  @JsonProperty("release")
  RELEASE(Meanwhile.WORKS),
  @JsonProperty("stop-and-release")
  STOP_AND_RELEASE(Meanwhile.WORKS),
  @JsonProperty("clean-up")
  CLEAN_UP(Meanwhile.WORKS),
  @JsonProperty("gate-look")
  GATE_LOOK(Meanwhile.WORKS),
  @JsonProperty("gate-binding")
  GATE_BINDING(Meanwhile.WORKS),
  @JsonProperty("gate-policy")
  GATE_POLICY(Meanwhile.WORKS),
  @JsonProperty("gate-standing")
  GATE_STANDING(Meanwhile.WORKS),
  @JsonProperty("backoff")
  BACKOFF(Meanwhile.WORKS),
  @JsonProperty("between-tries")
  BETWEEN_TRIES(Meanwhile.WORKS),
  @JsonProperty("settle")
  SETTLE(Meanwhile.WORKS),
  @JsonProperty("own-probe")
  OWN_PROBE(Meanwhile.WORKS),
  @JsonProperty("evidence")
  EVIDENCE(Meanwhile.WORKS),
  @JsonProperty("place")
  PLACE(Meanwhile.WORKS),
  @JsonProperty("gate-place")
  GATE_PLACE(Meanwhile.WORKS),
  @JsonProperty("lock")
  LOCK(Meanwhile.WORKS),
  @JsonProperty("lock-late")
  LOCK_LATE(Meanwhile.WAITS),
  @JsonProperty("child")
  CHILD(Meanwhile.WORKS),
  @JsonProperty("freeze-ends")
  FREEZE_ENDS(Meanwhile.WAITS),
  @JsonProperty("switches")
  SWITCHES(Meanwhile.WAITS),
  @JsonProperty("parent-pause")
  PARENT_PAUSE(Meanwhile.WAITS),
  @JsonProperty("wait")
  WAIT(Meanwhile.WAITS),
  @JsonProperty("gate-expires")
  GATE_EXPIRES(Meanwhile.WAITS),
  @JsonProperty("gate-reminder")
  GATE_REMINDER(Meanwhile.WAITS),
  @JsonProperty("page")
  PAGE(Meanwhile.WAITS),
  @JsonProperty("review")
  REVIEW(Meanwhile.WAITS),
  @JsonProperty("canceller")
  CANCELLER(Meanwhile.WAITS),
  @JsonProperty("pause-cancelled")
  PAUSE_CANCELLED(Meanwhile.WAITS),
  @JsonProperty("form-expires")
  FORM_EXPIRES(Meanwhile.WAITS),
  @JsonProperty("group-late")
  GROUP_LATE(Meanwhile.WAITS),
  @JsonProperty("premise-watch")
  PREMISE_WATCH(Meanwhile.WAITS),
  @JsonProperty("time-limit")
  TIME_LIMIT(Meanwhile.WAITS),
  @JsonProperty("values-left")
  VALUES_LEFT(Meanwhile.WORKS),
  @JsonProperty("values-again")
  VALUES_AGAIN(Meanwhile.WORKS);

  private enum Meanwhile {
    WORKS,
    WAITS
  }

  private final Meanwhile meanwhile;

  Purpose(Meanwhile meanwhile) {
    this.meanwhile = meanwhile;
  }

  /** Whether the run must wait for this call before it ends. */
  public boolean outlives() {
    return this == PAGE
        || this == REVIEW
        || this == CANCELLER
        || this == PAUSE_CANCELLED
        || this == CLEAN_UP
        || this == RELEASE
        || this == STOP_AND_RELEASE;
  }

  /** Whether this counts as active work, as opposed to waiting for a time or for users. */
  public boolean works() {
    return meanwhile == Meanwhile.WORKS;
  }
}
