package dev.tasuki.incidents.rule;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** By what responders are paged. */
public enum PagingMethod {
  SLACK,
  PAGER,
  PHONE,
  MAIL;

  /** As users write it. */
  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
