package dev.tasuki.runs.view;

import com.fasterxml.jackson.annotation.JsonValue;

public enum StepState {
  PENDING("pending"),
  WAITING("waiting"),
  RUNNING("running"),
  DONE("done"),
  SKIPPED("skipped"),
  FAILED("failed"),
  TIMED_OUT("timed-out"),
  DENIED("denied"),
  UNKNOWN("unknown"),
  HELD("held"),
  NOT_RUN("not-run");

  private final String word;

  StepState(String word) {
    this.word = word;
  }

  @JsonValue
  public String word() {
    return word;
  }

  /** Whether a person should look at it. */
  public boolean bad() {
    return switch (this) {
      case FAILED, TIMED_OUT, DENIED, UNKNOWN, HELD -> true;
      case PENDING, WAITING, RUNNING, DONE, SKIPPED, NOT_RUN -> false;
    };
  }
}
