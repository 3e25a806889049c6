package dev.tasuki.runbook.definition;

import com.fasterxml.jackson.annotation.JsonValue;

/** How a {@code finish} step ends the run. */
public enum FinishOutcome {
  DONE("done"),
  NO_ACTION("no-action"),
  HANDED_OVER("handed-over"),
  REFUSED("refused"),
  FAILED("failed");

  private final String word;

  FinishOutcome(String word) {
    this.word = word;
  }

  /** As it is written in a runbook. */
  @JsonValue
  public String word() {
    return word;
  }
}
