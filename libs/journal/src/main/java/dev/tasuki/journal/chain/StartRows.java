package dev.tasuki.journal.chain;

import dev.tasuki.configuration.binding.CrossReferences;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.RunEntries;
import dev.tasuki.runs.start.Mode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the people behind a start whom its row does not have as its person. */
final class StartRows {
  private static final Pattern OF_AGENT =
      Pattern.compile("[a-z-]+" + RunEntries.BY_AGENT + "(api:[^: ]+)");

  private StartRows() {}

  /** Whether an AI agent of this name started the run, possibly for a member. */
  static boolean isOfAgent(JournalRow row, String name) {
    Matcher text = OF_AGENT.matcher(row.text());
    return row.kind().equals(RunEntries.START) && text.lookingAt() && text.group(1).equals(name);
  }

  /**
   * Release 0.4.0 stored the start of an alert's fix with the alert as its person. This returns
   * such a row with the member who opened the fix, whom the signed start names, and any other
   * unchanged.
   */
  static JournalRow withOpener(JournalRow row, JournalStore store) {
    if (!row.kind().equals(RunEntries.START)
        || !row.person().startsWith(CrossReferences.ALERT)
        || !row.text().startsWith(Mode.EXECUTE.word())) {
      return row;
    }
    Object value;
    try {
      value = row.details(store);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    for (String field : List.of("signed", "body", "occasion", "fix", "openedBy", "name")) {
      value = value instanceof Map<?, ?> fields ? fields.get(field) : null;
    }
    return value instanceof String opener ? row.by(JournalEntry.line(opener)) : row;
  }
}
