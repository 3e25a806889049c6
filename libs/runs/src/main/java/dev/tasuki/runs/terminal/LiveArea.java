package dev.tasuki.runs.terminal;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The last rows of a terminal, which are drawn over. Whoever prints anything else erases them
 * first. No mode of the terminal stays changed, so a kill leaves it usable. Thread-safe.
 */
public final class LiveArea {
  /** Empty rows below the area, so that an Enter that the user types scrolls nothing. */
  private static final int SPARE_ROWS = 1;

  private static final String SAVE_CURSOR = "\u001b7";
  private static final String RESTORE_CURSOR = "\u001b8";
  private static final String ERASE_ROW = "\u001b[2K";
  private static final String ERASE_BELOW = "\u001b[J";

  /** Some Japanese terminals give two columns to characters such as "…". */
  private static final String WRAP_OFF = "\u001b[?7l";

  private static final String WRAP_ON = "\u001b[?7h";

  private final Consumer<String> out;
  private final Supplier<TerminalSize> terminal;
  private List<String> drawn = List.of();
  private TerminalSize drawnAt = TerminalSize.USUAL;
  private boolean frozen;

  /**
   * An area that is still empty.
   *
   * @param out writes and flushes
   */
  public LiveArea(Consumer<String> out, Supplier<TerminalSize> terminal) {
    this.out = out;
    this.terminal = terminal;
  }

  /** The most that can be drawn. */
  public TerminalSize room() {
    return roomIn(terminal.get());
  }

  private static TerminalSize roomIn(TerminalSize size) {
    return new TerminalSize(
        Math.max(1, size.rows() - SPARE_ROWS - 1), Math.max(1, size.columns() - 1));
  }

  /** Replaces what was drawn. What exceeds the {@link #room} is cut off. */
  public synchronized void draw(List<String> lines) {
    TerminalSize size = terminal.get();
    TerminalSize room = roomIn(size);
    List<String> rows =
        lines.stream().limit(room.rows()).map(it -> WrappedText.cut(it, room.columns())).toList();
    if (frozen || rows.isEmpty() || (rows.equals(drawn) && size.equals(drawnAt))) {
      return;
    }
    StringBuilder text = new StringBuilder(toTop(size));
    text.append(WRAP_OFF);
    rows.forEach(row -> text.append(ERASE_ROW).append(row).append('\n'));
    text.append(WRAP_ON);
    // While the shape stays, so does what the user is typing below the area.
    if (rows.size() != drawn.size() || !size.equals(drawnAt)) {
      text.append(ERASE_BELOW);
    }
    text.repeat('\n', SPARE_ROWS).append(up(rows.size() + SPARE_ROWS)).append(SAVE_CURSOR);
    out.accept(text + "\u001b[" + rows.size() + "B");
    drawn = rows;
    drawnAt = size;
  }

  /** Leaves the cursor where the area began. */
  public synchronized void erase() {
    if (!drawn.isEmpty()) {
      // From the screen's first cell, tmux would copy the area into its history.
      out.accept(toTop(terminal.get()) + ERASE_ROW + "\u001b[C" + ERASE_BELOW + "\r");
      drawn = List.of();
    }
  }

  /** Prints whole lines that stay, and draws the area again below them. */
  public synchronized void printAbove(String lines) {
    List<String> rows = drawn;
    erase();
    out.accept(lines);
    draw(rows);
  }

  /** Keeps what is drawn, and draws no more. */
  public synchronized void freeze() {
    frozen = true;
    drawn = List.of();
  }

  /** The saved position is not moved by typing, but means nothing after a resize. */
  private String toTop(TerminalSize size) {
    if (drawn.isEmpty()) {
      return "\r";
    }
    return size.equals(drawnAt) ? RESTORE_CURSOR : "\r" + up(drawn.size());
  }

  private static String up(int rows) {
    return "\u001b[" + rows + "A";
  }
}
