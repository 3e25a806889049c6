package dev.tasuki.runs.view.asked;

import java.util.List;

/**
 * One labelled fact of a card, which has at least one line.
 *
 * @param name the same in every language
 */
public record CardRow(String name, Place place, String label, List<String> lines) {
  /** Where a row stands. */
  public enum Place {
    /** First, and set off from the rest. */
    WARNING,
    /** With the changes, above the buttons. */
    SUBJECT,
    /** Beside the buttons: who decides, and until when. */
    DECISION,
    /** May be folded away, or stand behind a button. */
    DETAIL
  }

  public CardRow {
    lines = List.copyOf(lines);
  }

  /** Its lines as one. */
  public String text() {
    return String.join("; ", lines);
  }

  /** With its label, for a reader that gets no markup. */
  public String plain() {
    return label + ": " + text();
  }

  /** Whether it says which loop items a request covers, at what pace, or for how long. */
  public boolean isAboutLoops() {
    return List.of("items", "pace", "stops", "window").contains(name);
  }
}
