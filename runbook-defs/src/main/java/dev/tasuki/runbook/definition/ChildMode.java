package dev.tasuki.runbook.definition;

import com.fasterxml.jackson.annotation.JsonValue;

/** How far a runbook goes that another one runs; never further than its caller. */
public enum ChildMode {
  DIAGNOSE("diagnose"),
  /** Only shown to users. */
  PROPOSE("propose"),
  EXECUTE("execute");

  private final String word;

  ChildMode(String word) {
    this.word = word;
  }

  /** As it is written in a runbook. */
  @JsonValue
  public String word() {
    return word;
  }
}
