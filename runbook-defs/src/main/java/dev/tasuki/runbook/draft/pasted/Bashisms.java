package dev.tasuki.runbook.draft.pasted;

import dev.tasuki.catalogue.shell.ShellText;
import java.util.regex.Pattern;

/**
 * Finds what only bash understands. Responders write for bash, whereas a script runs in {@code sh},
 * which every runner has and which would misread some of this without an error.
 */
final class Bashisms {
  /** Like Tasuki's {@code sh}, it stops at the first failed command. */
  static final String INTERPRETER = "bash -e -o pipefail";

  private static final Pattern IN_CODE =
      Pattern.compile(
          "\\[\\[|&>|\\|&|<<<|[<>=]\\(|\\h==\\h|(?<!\\$)\\{[^{}\\s]*(?:,|\\.\\.)[^{}\\s]*}|"
              + PastedLine.START
              + "(?:source|pushd|popd|declare|typeset|shopt|mapfile|readarray|let|function|echo\\h+-n?e)\\s");
  private static final Pattern ANYWHERE =
      Pattern.compile(
          "(?<![^\\s=])\\$'|(?<!\\$)\\(\\(|pipefail|\\$\\{(?:!|\\w+(?:[\\[/^,]|:[\\d ]))|\\$\\{?(?:RANDOM|SECONDS|HOSTNAME|E?UID|PIPESTATUS)\\b");

  private Bashisms() {}

  static boolean in(String script) {
    return IN_CODE.matcher(new ShellText(script, PastedLine.NO_STAND_INS).code()).find()
        || ANYWHERE.matcher(script).find();
  }
}
