package dev.tasuki.slack.run;

import dev.tasuki.runs.view.asked.AskedCard;
import dev.tasuki.runs.view.asked.CardRow;
import dev.tasuki.slack.blockkit.SlackText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;

/** Lays out the rows of an {@link AskedCard}, whichever it has. */
final class CardLines {
  private static final int LONGEST = 300;
  private static final int LONGEST_MARKUP = 400;
  private static final int IN_A_LINE = 5;

  private CardLines() {}

  /**
   * Each as a line or a list. Their times stay as they are, since two of them may differ by a
   * second.
   */
  static List<String> warnings(AskedCard card) {
    List<String> lines = new ArrayList<>();
    for (CardRow row : card.rows(CardRow.Place.WARNING)) {
      String label = "*" + row.label() + ":*";
      if (row.lines().size() == 1) {
        lines.add(label + " " + SlackText.line(row.text(), LONGEST));
      } else {
        lines.add(label);
        row.lines().forEach(line -> lines.add("• " + SlackText.line(line, LONGEST)));
      }
    }
    return lines;
  }

  /** Several in a line. */
  static List<String> of(List<CardRow> rows) {
    return rows.stream()
        .map(row ->
            "*"
                + row.label()
                + ":* "
                + SlackText.dated(SlackText.line(row.text(), LONGEST), LONGEST_MARKUP))
        .gather(Gatherers.windowFixed(IN_A_LINE))
        .map(line -> String.join(" · ", line))
        .toList();
  }
}
