package dev.tasuki.runbook.definition;

import com.fasterxml.jackson.annotation.JsonValue;

/** What happens when a step fails permanently. */
public enum OnFailure {
  HOLD("hold"),
  CONTINUE("continue"),
  UNDO("undo");

  private final String word;

  OnFailure(String word) {
    this.word = word;
  }

  /** As it is written in a runbook. */
  @JsonValue
  public String word() {
    return word;
  }
}
