package dev.tasuki.runbook.definition;

import com.fasterxml.jackson.annotation.JsonValue;

/** The part of a body that a step stands in; {@code STEPS} where the body has no phases. */
public enum PhaseName {
  STEPS("steps"),
  PREFLIGHT("preflight"),
  DECIDE("decide"),
  PROTECT("protect"),
  ACT("act"),
  VERIFY("verify");

  private final String word;

  PhaseName(String word) {
    this.word = word;
  }

  /** As it is written in a runbook. */
  @JsonValue
  public String word() {
    return word;
  }
}
