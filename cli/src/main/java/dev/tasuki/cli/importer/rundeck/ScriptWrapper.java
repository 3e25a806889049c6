package dev.tasuki.cli.importer.rundeck;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The lines of Bash around a command, for what Rundeck does around it: saving a script to a file,
 * capturing data, retrying and reporting a failure. All of it happens inside one step and after an
 * exit code, so a command whose outcome is unknown is never repeated.
 */
final class ScriptWrapper {
  /** The output that has the exit code of a command whose failure does not fail its step. */
  static final String STATUS = "status";

  private final List<String> before = new ArrayList<>();
  private final Map<String, String> outputs = new LinkedHashMap<>();
  private final boolean reportsStatus;
  private final Retry retry;
  private boolean hasFolder;

  /** How often a failed command is run again, and the seconds before each time. */
  record Retry(int times, long delay) {
    static final Retry NEVER = new Retry(0, 0);
  }

  ScriptWrapper(boolean reportsStatus, Retry retry) {
    this.reportsStatus = reportsStatus;
    this.retry = retry;
  }

  boolean isNeeded() {
    return reportsStatus || retry.times() > 0 || hasFolder;
  }

  /** Saves a script, and returns its quoted path. */
  String save(String script, String extension) {
    String end = "END_OF_SCRIPT";
    while (script.contains(end)) {
      end += "_";
    }
    String file = file(extension);
    before.add("cat > " + file + " <<'" + end + "' || exit\n" + script.strip() + "\n" + end);
    return executable(file);
  }

  /** Downloads a script, and returns its quoted path. */
  String download(String quotedUrl, String extension) {
    String file = file(extension);
    before.add("curl -fsSL -o " + file + " -- " + quotedUrl + " || exit");
    return executable(file);
  }

  private String file(String extension) {
    hasFolder = true;
    return "\"$rd_folder/script" + extension + "\"";
  }

  /** Other users may run it, because the interpreter may be {@code sudo}. */
  private String executable(String file) {
    before.add("chmod 711 \"$rd_folder\" && chmod 755 " + file);
    return file;
  }

  /** Writes the last value of a key to an output. */
  void capture(String output, String key, List<DataCapture> filters) {
    hasFolder = true;
    StringBuilder sed = new StringBuilder("sed -nE");
    filters.forEach(filter -> sed.append(" -e '").append(filter.sed()).append('\''));
    outputs.put(
        output,
        "%s \"$rd_folder/log\" | grep -i '^%s=' | tail -n 1 | cut -d= -f2-"
            .formatted(sed, key.replace("_", "[_.-]")));
  }

  String around(String command) {
    List<String> lines = new ArrayList<>();
    if (hasFolder) {
      lines.add("rd_folder=$(mktemp -d) || exit");
      lines.add("trap 'rm -rf \"$rd_folder\"' EXIT");
    }
    lines.addAll(before);
    if (!reportsStatus && retry.times() == 0 && outputs.isEmpty()) {
      lines.add(command);
      return String.join("\n", lines);
    }
    lines.add("rd_step() (\n  " + command + "\n)");
    String attempt =
        outputs.isEmpty()
            ? "rd_step; rd_status=$?"
            : "rd_step | (umask 077; tee \"$rd_folder/log\"); rd_status=${PIPESTATUS[0]}";
    lines.add(attempt);
    if (retry.times() > 0) {
      lines.add(
          "for ((rd_retry = 0; rd_status != 0 && rd_retry < "
              + retry.times()
              + "; rd_retry++)); do");
      lines.add("  " + (retry.delay() > 0 ? "sleep " + retry.delay() + "; " : "") + attempt);
      lines.add("done");
    }
    outputs.forEach((name, value) -> lines.add(write(name, "$(" + value + ")")));
    lines.add(reportsStatus ? write(STATUS, "$rd_status") : "exit \"$rd_status\"");
    return String.join("\n", lines);
  }

  private static String write(String output, String value) {
    return "echo \"" + output + "=" + value + "\" >> \"$TASUKI_OUTPUT\"";
  }
}
