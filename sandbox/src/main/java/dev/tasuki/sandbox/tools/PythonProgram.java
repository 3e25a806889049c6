package dev.tasuki.sandbox.tools;

import dev.tasuki.processes.SearchPath;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The Python that installs the pinned packages, some of which need a recent one. */
final class PythonProgram {
  private static final int OLDEST_MINOR = 15;
  static final String OLDEST = "3." + OLDEST_MINOR;
  private static final Pattern VERSION = Pattern.compile("Python (3\\.(\\d{1,3})\\S*)");

  private PythonProgram() {}

  /** The {@code python3} of this search path. It throws {@code TOOL_MISSING} if that is too old. */
  static Path on(String path) throws IOException {
    Path python =
        SearchPath.find(path, "python3")
            .orElseThrow(() -> Missing.because(Text.of("tools.python", OLDEST)));
    Matcher version =
        VERSION.matcher(
            Command.run(
                List.of(python.toString(), "--version"), Map.of(), Text.of("try.venv"), _ -> {}));
    if (version.find() && Integer.parseInt(version.group(2)) < OLDEST_MINOR) {
      throw Missing.because(Text.of("tools.python.old", python, version.group(1), OLDEST));
    }
    return python;
  }
}
