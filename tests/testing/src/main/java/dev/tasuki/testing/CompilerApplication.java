package dev.tasuki.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.spi.ToolProvider;

/**
 * Runs javac once for each line of standard input, which names a file of arguments. {@code
 * .ci/lint} puts Error Prone on this JVM's class path, so that it warms up only once.
 */
public final class CompilerApplication {
  private CompilerApplication() {}

  public static void main(String[] arguments) throws IOException {
    boolean passed =
        compileEach(new BufferedReader(new InputStreamReader(System.in, UTF_8)), System.out);
    System.exit(passed ? 0 : 1);
  }

  /** Goes on after a failure, and returns whether all compilations have passed. */
  static boolean compileEach(BufferedReader files, PrintStream report) throws IOException {
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    boolean passed = true;
    for (String file = files.readLine(); file != null; file = files.readLine()) {
      passed &= javac.run(report, report, "@" + file) == 0;
    }
    return passed;
  }
}
