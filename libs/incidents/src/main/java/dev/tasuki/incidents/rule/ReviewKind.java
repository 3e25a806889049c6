package dev.tasuki.incidents.rule;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** The review that follows an incident. */
public enum ReviewKind {
  FULL,
  SHORT,
  TICKET;

  /** As users write it. */
  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
