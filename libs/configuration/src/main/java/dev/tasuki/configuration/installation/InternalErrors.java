package dev.tasuki.configuration.installation;

import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.TerminalLanguage;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ErrorText;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Reports a defect of Tasuki. The JVM would exit with 1, which commands use for answers such as "a
 * cause was found" and "a test failed".
 */
public final class InternalErrors {
  /** {@code EX_SOFTWARE} of sysexits.h. */
  public static final int EXIT_CODE = 70;

  private InternalErrors() {}

  /** Reports whatever the calling thread does not catch, and ends the process. */
  public static void exitOnUncaught(PrintStream err) {
    PrintWriter writer = new PrintWriter(err, true, StandardCharsets.UTF_8);
    Thread.currentThread()
        .setUncaughtExceptionHandler((_, failure) -> {
          int code = EXIT_CODE;
          try {
            code = report(failure, System.getenv(), writer);
          } finally {
            // If classes are missing, the report itself may fail.
            System.exit(code);
          }
        });
  }

  /**
   * Prints one line, or the stack trace too under {@code TASUKI_DEBUG}, and returns the exit code.
   */
  public static int report(Throwable thrown, Map<String, String> environment, PrintWriter err) {
    Throwable failure =
        thrown instanceof InvocationTargetException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    RunbookException error =
        failure instanceof RunbookException known
            ? known
            : new RunbookException(
                RunbookError.INTERNAL_ERROR,
                Text.of(
                    "failure.internal", TerminalText.line(Masks.over(failure.toString()), 1_000)));
    err.println(
        "tasuki: "
            + error.error().id()
            + ": "
            + ErrorText.of(error, TerminalLanguage.of(environment)));
    if (environment.containsKey("TASUKI_DEBUG")) {
      failure.printStackTrace(err);
    }
    err.flush();
    return error.error() == RunbookError.INTERNAL_ERROR ? EXIT_CODE : 1;
  }
}
