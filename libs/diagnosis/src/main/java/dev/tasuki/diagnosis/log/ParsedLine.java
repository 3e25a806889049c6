package dev.tasuki.diagnosis.log;

import java.util.Optional;

/**
 * What one line says, whatever its format.
 *
 * @param headed it begins with a time or level, or is structured, so that it continues no other
 * @param trace a stack trace that a structured line holds; else empty
 */
record ParsedLine(
    LogLevel level, boolean headed, String message, String trace, Optional<AccessLine> access) {
  static ParsedLine of(String line) {
    return StructuredLines.parse(line).orElseGet(() -> TextLines.parse(line));
  }
}
