package dev.tasuki.incident.rule;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** By what people are called. */
public enum CallWay {
  SLACK,
  PAGER,
  PHONE,
  MAIL;

  /** As people write it. */
  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
