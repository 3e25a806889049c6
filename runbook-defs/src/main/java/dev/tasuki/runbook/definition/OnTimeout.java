package dev.tasuki.runbook.definition;

import com.fasterxml.jackson.annotation.JsonValue;

/** What happens when an {@code until}, or a group with a {@code timeout}, is late. */
public enum OnTimeout {
  HOLD("hold"),
  CONTINUE("continue"),
  UNDO("undo");

  private final String word;

  OnTimeout(String word) {
    this.word = word;
  }

  /** As it is written in a runbook. */
  @JsonValue
  public String word() {
    return word;
  }
}
