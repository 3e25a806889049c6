package dev.tasuki.runbook.definition;

import com.fasterxml.jackson.annotation.JsonValue;

/** The most that a trigger starts. */
public enum TriggerStart {
  DIAGNOSE("diagnose"),
  PROPOSE("propose"),
  EXECUTE("execute");

  private final String word;

  TriggerStart(String word) {
    this.word = word;
  }

  /** As it is written in a runbook. */
  @JsonValue
  public String word() {
    return word;
  }
}
