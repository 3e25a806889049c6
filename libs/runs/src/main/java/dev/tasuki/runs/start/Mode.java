package dev.tasuki.runs.start;

import com.fasterxml.jackson.annotation.JsonValue;

/** How far a run may go. */
public enum Mode {
  /** Reads until the first step that changes something or needs a person. */
  DIAGNOSE,
  /** As {@link #EXECUTE}, but of each change only its preview; nothing is changed. */
  DRY_RUN,
  EXECUTE;

  /** As users write it. */
  @JsonValue
  public String word() {
    return switch (this) {
      case DIAGNOSE -> "diagnose";
      case DRY_RUN -> "dry-run";
      case EXECUTE -> "execute";
    };
  }
}
