package dev.tasuki.runbook.definition;

import com.fasterxml.jackson.annotation.JsonValue;

/** What happens when approvers deny a gate. */
public enum OnDenied {
  UNDO("undo"),
  HOLD("hold"),
  CONTINUE("continue");

  private final String word;

  OnDenied(String word) {
    this.word = word;
  }

  /** As it is written in a runbook. */
  @JsonValue
  public String word() {
    return word;
  }
}
