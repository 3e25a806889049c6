package dev.tasuki.runs.signed;

import com.fasterxml.jackson.annotation.JsonValue;

/** What a pause stops. */
public enum SwitchScope {
  /** One run, with its children. */
  RUN,
  /** Every change on a cluster or account; of an account, on the clusters that stand in it too. */
  TARGET,
  /** Every change: the kill switch. */
  EVERYTHING;

  @JsonValue
  public String word() {
    return switch (this) {
      case RUN -> "run";
      case TARGET -> "target";
      case EVERYTHING -> "everything";
    };
  }

  /** How many users have to resume it. */
  public int resumers() {
    return this == EVERYTHING ? 2 : 1;
  }
}
