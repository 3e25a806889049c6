package dev.tasuki.incidents.model;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** How far the response has come. */
public enum IncidentPhase {
  INVESTIGATING,
  IDENTIFIED,
  MITIGATING,
  MONITORING,
  RESOLVED,
  CLOSED;

  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether the failure itself goes on, so that time raises the severity. */
  public boolean acute() {
    return compareTo(MONITORING) < 0;
  }

  /** Whether responders are paged and a status update is due. */
  public boolean active() {
    return compareTo(RESOLVED) < 0;
  }

  public static Optional<IncidentPhase> of(String word) {
    return Arrays.stream(values()).filter(one -> one.word().equals(word)).findFirst();
  }
}
