package dev.tasuki.sandbox.demo;

import dev.tasuki.configuration.installation.TerminalSize;
import dev.tasuki.runs.terminal.WrappedText;
import java.io.PrintStream;
import java.util.function.Supplier;

/**
 * A text drawn over its former self. One that is taller than the terminal cannot be drawn over: it
 * is written out whole, and again only when it has another shape.
 */
final class RedrawnText {

  private final PrintStream out;
  private final Supplier<TerminalSize> terminal;
  private String shown = "";
  private String shape = "";
  private int rows;

  RedrawnText(PrintStream out, Supplier<TerminalSize> terminal) {
    this.out = out;
    this.terminal = terminal;
  }

  /**
   * Draws it.
   *
   * @param text whole lines
   * @param newShape what makes a tall text worth another reading
   */
  void draw(String text, String newShape) {
    if (text.equals(shown)) {
      return;
    }
    TerminalSize size = terminal.get();
    int needed = rowsOf(text, size.columns());
    boolean tall = needed >= size.rows();
    if (tall && newShape.equals(shape)) {
      return;
    }
    if (rows > 0) {
      out.print("\u001b[" + rows + "A\r\u001b[J");
    }
    out.print(text + (tall ? "\n" : ""));
    out.flush();
    shown = text;
    shape = newShape;
    rows = tall ? 0 : needed;
  }

  /** What is drawn stays, and the next drawing begins below. */
  void leave() {
    rows = 0;
    shown = "";
    shape = "";
  }

  private static int rowsOf(String text, int columns) {
    return text.lines()
        .mapToInt(WrappedText::width)
        .map(width -> Math.max(1, (width + columns - 1) / columns))
        .sum();
  }
}
