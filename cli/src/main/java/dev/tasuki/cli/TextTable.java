package dev.tasuki.cli;

import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.terminal.WrappedText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rows under a heading, in columns; the last one is as wide as its text. Where the terminal is too
 * narrow for that, the cells of a row follow each other below its first.
 */
public final class TextTable {
  private static final int GAP = 2;

  private final List<String[]> rows = new ArrayList<>();
  private final Map<Integer, String> notes = new HashMap<>();
  private final Terminal terminal;
  private final Map<Integer, Integer> widths = new HashMap<>();

  public TextTable(String[] heading, Terminal terminal) {
    rows.add(heading);
    this.terminal = terminal;
  }

  public void row(String... cells) {
    rows.add(cells);
  }

  /** A line below the last row. */
  public void note(String line) {
    notes.put(rows.size() - 1, line);
  }

  public String text() {
    widths.clear();
    int columns = terminal.columns();
    boolean fits = rows.stream().allMatch(row -> TerminalText.width(line(row)) <= columns);
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < rows.size(); i++) {
      String line = fits ? line(rows.get(i)) : stacked(rows.get(i));
      text.append(i == 0 && terminal.color() ? "\u001b[1m" + line + "\u001b[0m" : line);
      text.append(notes.containsKey(i) ? "\n  " + notes.get(i) + "\n" : "\n");
    }
    return WrappedText.of(text.toString(), columns);
  }

  private static String stacked(String[] cells) {
    return Stream.of(cells)
        .skip(1)
        .filter(cell -> !cell.isEmpty())
        .collect(Collectors.joining(" · ", cells[0] + "\n  ", ""));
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
