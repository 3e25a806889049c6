package dev.tasuki.sandbox.tools;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;

/** Says which tool is missing, and what to do. */
final class Missing {

  private Missing() {}

  static RunbookException because(Text what) {
    return new RunbookException(RunbookError.TOOL_MISSING, Text.of("tools.missing", what));
  }

  static RunbookException because(Text what, Throwable cause) {
    return new RunbookException(RunbookError.TOOL_MISSING, Text.of("tools.missing", what), cause);
  }
}
