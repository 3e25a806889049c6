package dev.tasuki.runs.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.terminal.LiveArea;
import dev.tasuki.runs.terminal.TerminalSize;
import dev.tasuki.runs.terminal.WrappedText;
import dev.tasuki.runs.view.RunText;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A screen that scrolls into its history, and refuses rows that are too wide. */
final class FakeTerminal implements RunDisplay.Surface {
  private static final Pattern TOKEN =
      Pattern.compile("\u001b\\[\\??(\\d*)([A-Za-z])|\u001b[78]|[\r\n]|[^\u001b\r\n]+");

  private final List<String> rows = new ArrayList<>(List.of(""));
  private final Locale language;
  private final TerminalSize size;
  private final Optional<LiveArea> area;
  private int top;
  private int cursor;
  private int saved;

  private FakeTerminal(Locale language, TerminalSize size, boolean draws) {
    this.language = language;
    this.size = size;
    this.area = draws ? Optional.of(new LiveArea(this::write, () -> size)) : Optional.empty();
  }

  static FakeTerminal of(Locale language, int rows, int columns) {
    return new FakeTerminal(language, new TerminalSize(rows, columns), true);
  }

  static FakeTerminal pipe() {
    return new FakeTerminal(Locale.ENGLISH, new TerminalSize(9_999, 9_999), false);
  }

  @Override
  public RunText.Style style() {
    return new RunText.Style(language, area.isPresent(), ZoneOffset.UTC, size.columns(), false);
  }

  @Override
  public Optional<LiveArea> area() {
    return area;
  }

  @Override
  public int keep(String lines) {
    String fitted = WrappedText.of(lines, size.columns());
    area.ifPresent(LiveArea::erase);
    write(fitted);
    return (int) fitted.lines().count();
  }

  /** With the history. */
  String all() {
    return String.join("\n", rows).stripTrailing();
  }

  String visible() {
    return String.join("\n", rows.subList(top, rows.size())).stripTrailing();
  }

  void write(String text) {
    assertThat(area.isPresent() || !text.contains("\u001b")).as("no escapes in a pipe").isTrue();
    TOKEN.matcher(text).results().forEach(this::apply);
  }

  private void apply(MatchResult token) {
    switch (token.group(2) == null ? token.group() : "\u001b" + token.group(2)) {
      case "\n" -> {
        if (++cursor == rows.size()) {
          rows.add("");
        }
        top = Math.max(top, cursor - size.rows() + 1);
      }
      case "\u001b7" -> saved = cursor - top;
      case "\u001b8" -> cursor = top + saved;
      case "\u001bA" -> cursor = Math.max(top, cursor - Integer.parseInt(token.group(1)));
      case "\u001bB" -> cursor += Integer.parseInt(token.group(1));
      case "\u001bK" -> rows.set(cursor, "");
      case "\u001bJ" -> rows.subList(cursor, rows.size()).replaceAll(_ -> "");
      case "\r", "\u001bC", "\u001bm", "\u001bl", "\u001bh" -> {}
      default -> {
        rows.set(cursor, rows.get(cursor) + token.group());
        assertThat(WrappedText.width(rows.get(cursor)))
            .as(rows.get(cursor))
            .isLessThanOrEqualTo(size.columns());
      }
    }
  }
}
