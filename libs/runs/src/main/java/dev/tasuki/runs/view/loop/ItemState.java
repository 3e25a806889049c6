package dev.tasuki.runs.view.loop;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** How one item of a loop stands. What needs attention comes first. */
public enum ItemState {
  /** It is not known whether one of its changes happened. */
  UNKNOWN,
  FAILED,
  /** Its script never began, because its place could not be reached. */
  UNREACHABLE,
  SKIPPED,
  RUNNING,
  UNDONE,
  DONE,
  /** It has not begun, or waits for an approval or a freeze. */
  WAITING;

  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<ItemState> ofWord(String word) {
    return Stream.of(values()).filter(state -> state.word().equals(word)).findFirst();
  }

  public boolean isFailure() {
    return this == FAILED || this == UNREACHABLE;
  }
}
