package dev.tasuki.cli;

import dev.tasuki.configuration.installation.InternalErrors;
import dev.tasuki.values.error.RunbookError;
import java.util.stream.Stream;

/** The exit codes of the CLI, on which scripts may rely. */
public enum ExitCode {
  DONE(0),
  /** Problems found, a file missing, a run failed, refused, denied, aborted. */
  NO(1),
  WRONG_USAGE(2),
  CANNOT_REACH(3),
  /** The run of {@code tasuki run} waits for an approval or an answer. */
  WAITING(4),
  INTERNAL_ERROR(InternalErrors.EXIT_CODE);

  private final int number;

  ExitCode(int number) {
    this.number = number;
  }

  int number() {
    return number;
  }

  /** A child JVM uses the same codes. Any other one means that it crashed or was killed. */
  public static ExitCode ofChild(int number) {
    return Stream.of(values())
        .filter(code -> code.number == number)
        .findFirst()
        .orElse(INTERNAL_ERROR);
  }

  static ExitCode of(RunbookError error) {
    return switch (error.category()) {
      case USAGE -> WRONG_USAGE;
      case UNREACHABLE, TRANSIENT, THROTTLED -> CANNOT_REACH;
      case AUTHOR, REFUSED, CONFLICT, DENIED, NOT_FOUND, INVALID, UNKNOWN_OUTCOME -> NO;
      case INTERNAL -> INTERNAL_ERROR;
    };
  }
}
