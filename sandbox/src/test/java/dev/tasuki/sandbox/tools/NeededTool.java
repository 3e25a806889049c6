package dev.tasuki.sandbox.tools;

import static org.assertj.core.api.Assertions.fail;

import dev.tasuki.values.error.RunbookException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Assumptions;

/**
 * A tool that tests need: where it cannot be had they are skipped, which one line says, and fail
 * with {@code CI=true}. It is looked for once in a JVM.
 */
public final class NeededTool<T> {
  private final String title;
  private final Optional<T> tool;
  private final String missing;

  private NeededTool(String title, Optional<T> tool, String missing) {
    this.title = title;
    this.tool = tool;
    this.missing = missing;
  }

  /**
   * Looks for it, and has it built where it is not there.
   *
   * @param title for users, within a sentence
   */
  public static <T> NeededTool<T> fetch(String title, Function<ToolsCache, T> fetch) {
    Path home = Path.of(System.getProperty("tasuki.home", ".."));
    try {
      T tool =
          fetch.apply(new ToolsCache(home, System.getenv(), System.out::println, Locale.ENGLISH));
      return new NeededTool<>(title, Optional.of(tool), "");
    } catch (RunbookException e) {
      String missing = String.valueOf(e.getMessage());
      System.out.println(
          "Skipping the tests that need %s: %s"
              .formatted(title, missing.lines().findFirst().orElse("")));
      return new NeededTool<>(title, Optional.empty(), missing);
    }
  }

  /** It; the test that asks for it is skipped or fails where there is none. */
  public T get() {
    if (tool.isEmpty()) {
      if ("true".equals(System.getenv("CI"))) {
        fail("CI=true, and the tests need %s: %s", title, missing);
      }
      Assumptions.abort(missing);
    }
    return tool.get();
  }
}
