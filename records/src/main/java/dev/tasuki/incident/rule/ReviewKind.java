package dev.tasuki.incident.rule;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** The review that follows an incident. */
public enum ReviewKind {
  FULL,
  SHORT,
  TICKET;

  /** As people write it. */
  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
