package dev.tasuki.cli.author;

import static dev.tasuki.runs.terminal.TerminalText.line;

import dev.tasuki.cli.IndentedText;
import dev.tasuki.protocol.plan.ChangeList;
import dev.tasuki.protocol.plan.ChangeRow;

/** Formats a runbook's possible changes, with their approvals and undo steps. */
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
