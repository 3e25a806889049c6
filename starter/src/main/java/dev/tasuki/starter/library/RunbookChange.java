package dev.tasuki.starter.library;

import dev.tasuki.protocol.library.ReloadAnswer;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.values.message.Text;
import java.util.Locale;
import java.util.Optional;

/**
 * Other files have come into force.
 *
 * @param person who asked for it; empty if the starter has found them itself
 * @param changes absent for the files that a starter begins with
 */
public record RunbookChange(RunbookFiles files, String person, Optional<ReloadAnswer> changes) {
  /** In English, for the log and the journal. */
  public String text() {
    return changes
        .map(answer -> String.join("; ", answer.lines(Locale.ENGLISH)))
        .orElseGet(() -> Text.of("branch.reload.origin", files.origin().orElse("")).english());
  }
}
