package dev.tasuki.e2e.documents;

import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.values.error.RunbookException;
import java.util.Locale;
import java.util.function.Function;
import org.junit.jupiter.api.Assumptions;

/** Programs of the tools cache. */
public final class OtherPrograms {
  private OtherPrograms() {}

  /** Skips the test where the program cannot be had; in CI that is a failure. */
  public static <T> T fetch(Function<ToolsCache, T> program) {
    try {
      return program.apply(
          new ToolsCache(MarkdownPage.CHECKOUT, System.getenv(), _ -> {}, Locale.ENGLISH));
    } catch (RunbookException e) {
      if ("true".equals(System.getenv("CI"))) {
        throw e;
      }
      return Assumptions.abort(e.toString());
    }
  }
}
