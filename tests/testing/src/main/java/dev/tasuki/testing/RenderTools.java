package dev.tasuki.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/** Helm and Kustomize for a test of any module. */
public final class RenderTools {
  private static String printed = "";

  private RenderTools() {}

  /**
   * Fetches both into the tools cache, where a worker that a test starts finds them too.
   *
   * @return an environment in which they are found
   */
  public static synchronized Map<String, String> fetch() {
    if (printed.isEmpty()) {
      printed = run(MarkdownPage.CHECKOUT.resolve("tools/programs/render").toString());
    }
    return System.getenv();
  }

  /** Where {@code helm} or {@code kustomize} is, for a test that calls it itself. */
  public static synchronized Path path(String program) {
    var _ = fetch();
    return Path.of(printed.lines().filter(line -> line.endsWith("/" + program)).toList().getLast());
  }

  private static String run(String script) {
    try {
      Process process = new ProcessBuilder(script).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.onExit().join().exitValue() != 0) {
        throw new IllegalStateException(script + " failed: " + output);
      }
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
