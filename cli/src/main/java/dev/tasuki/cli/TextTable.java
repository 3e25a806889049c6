package dev.tasuki.cli;

import dev.tasuki.runs.view.TerminalText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Rows under a heading, in columns; the last one is as wide as its text. */
public final class TextTable {
  private static final int GAP = 2;

  private final List<String[]> rows = new ArrayList<>();
  private final boolean color;
  private final Map<Integer, Integer> widths = new HashMap<>();

  public TextTable(String[] heading, boolean color) {
    rows.add(heading);
    this.color = color;
  }

  public void row(String... cells) {
    rows.add(cells);
  }

  public String text() {
    widths.clear();
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < rows.size(); i++) {
      String line = line(rows.get(i));
      text.append(i == 0 && color ? "\u001b[1m" + line + "\u001b[0m" : line).append('\n');
    }
    return text.toString();
  }

  private String line(String[] cells) {
    StringBuilder line = new StringBuilder();
    for (int column = 0; column < cells.length; column++) {
      line.append(cells[column]);
      if (column < cells.length - 1) {
        line.repeat(
            ' ',
            widths.computeIfAbsent(column, this::width) - TerminalText.width(cells[column]) + GAP);
      }
    }
    return line.toString().stripTrailing();
  }

  private int width(int column) {
    return rows.stream().mapToInt(row -> TerminalText.width(row[column])).max().orElse(0);
  }
}
