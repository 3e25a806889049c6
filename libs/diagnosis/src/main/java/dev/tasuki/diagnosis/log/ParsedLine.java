package dev.tasuki.diagnosis.log;

import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What one line says, whatever its format.
 *
 * @param headed it begins with a time or level, or is structured, so that it continues no other
 * @param trace a stack trace that a structured line holds; else empty
 * @param seconds how long the request or operation took
 */
record ParsedLine(
    LogLevel level,
    boolean headed,
    String message,
    String trace,
    Optional<AccessLine> access,
    OptionalDouble seconds) {
  /** One that is no request. */
  ParsedLine(LogLevel level, boolean headed, String message) {
    this(level, headed, message, "", Optional.empty(), LoggedDurations.inMessage(message));
  }

  static ParsedLine of(String line) {
    return StructuredLines.parse(line).orElseGet(() -> TextLines.parse(line));
  }
}
