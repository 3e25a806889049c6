package dev.tasuki.cli.author;

import static dev.tasuki.runs.terminal.TerminalText.line;

import dev.tasuki.cli.IndentedText;
import dev.tasuki.protocol.plan.ChangeList;
import dev.tasuki.protocol.plan.ChangeRow;

/** Lays out what a runbook may change, what it asks before, and what takes it back. */
public final class ChangesText {
  private ChangesText() {}

  public static void write(ChangeList changes, IndentedText text) {
    text.head(changes.heading());
    for (ChangeRow row : changes.rows()) {
      text.line(
          1,
          "%s [%s, %s]".formatted(line(row.title()), line(row.action()), line(row.riskInWords())));
      row.details().forEach(detail -> text.line(2, line(detail, 1_500)));
    }
    changes.runbooks().forEach(runbook -> text.line(1, line(runbook)));
  }
}
