package dev.tasuki.runbook.draft.pasted;

import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.values.message.Text;

/** Pasted commands cannot become steps. Its text holds no credential. */
public final class RefusedLineException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient Text text;

  RefusedLineException(Text text) {
    super(text.english(), null, false, false);
    this.text = text;
  }

  RefusedLineException(PastedLine line, Text why) {
    this(Text.of("draft.pasted.line", line.number(), DraftText.shown(line.written(), 80), why));
  }

  /** The line, the reason, and what to do. */
  public Text text() {
    return text;
  }
}
