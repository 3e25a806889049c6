package dev.tasuki.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Helm and Kustomize for a test of any module. */
public final class RenderTools {
  private static boolean fetched;

  private RenderTools() {}

  /**
   * Fetches both into the tools cache, where a worker that a test starts finds them too.
   *
   * @return an environment in which they are found
   */
  public static synchronized Map<String, String> fetch() {
    if (!fetched) {
      run(MarkdownPage.CHECKOUT.resolve("tools/render/for-tests").toString());
      fetched = true;
    }
    return System.getenv();
  }

  private static void run(String script) {
    try {
      Process process = new ProcessBuilder(script).redirectErrorStream(true).start();
      String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.onExit().join().exitValue() != 0) {
        throw new IllegalStateException(script + " failed: " + printed);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
