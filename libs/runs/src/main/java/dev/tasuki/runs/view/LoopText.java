package dev.tasuki.runs.view;

import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.TextColumns.Cell;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.runs.view.loop.LoopCard;
import dev.tasuki.runs.view.loop.LoopItem;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lays out the {@link LoopCard loops} of a run for a terminal. */
public record LoopText(RunText.Style style) {
  private static final String INDENT = "  ";

  /** The counts and the table of each loop. */
  List<String> lines(RunView view) {
    List<String> lines = new ArrayList<>();
    for (LoopCard card : LoopCard.of(view, style.language(), this::local)) {
      lines.add("");
      lines.add(TerminalColour.BOLD.write(TerminalText.line(card.headline()), style.color()));
      TextColumns table = new TextColumns();
      card.rows()
          .forEach(row ->
              table.row(
                  new Cell(row.label(), ink(row.state())),
                  Cell.of(TerminalText.line(row.names())),
                  Cell.of(TerminalText.line(row.detail()))));
      lines.addAll(table.linesOrStacked(INDENT, style));
    }
    hint(view).ifPresent(lines::add);
    return lines;
  }

  /** Says how to see what a folded view leaves out. */
  Optional<String> hint(RunView view) {
    return view.leftOut()
        .filter(_ -> NextCommand.reaches(view))
        .map(_ ->
            INDENT + Text.of("view.items.folded", NextCommand.show(view)).in(style.language()));
  }

  /** One line for each item of a page. */
  public List<String> items(RunView view, List<LoopItem> items) {
    TextColumns table = new TextColumns();
    for (LoopItem item : items) {
      table.row(
          new Cell(LoopCard.state(view, item.state(), style.language()), ink(item.state())),
          Cell.of(TerminalText.line(item.name())),
          new Cell(item.path(), TerminalColour.FAINT),
          Cell.of(TerminalText.line(item.detailText().in(style.language(), this::local))));
    }
    return table.lines(INDENT, style.color());
  }

  private String local(String times) {
    return LocalTimes.in(times, style.zone());
  }

  private static TerminalColour ink(ItemState state) {
    return switch (state) {
      case UNKNOWN, FAILED, UNREACHABLE -> TerminalColour.BAD;
      case RUNNING -> TerminalColour.BUSY;
      case DONE -> TerminalColour.GOOD;
      case SKIPPED, UNDONE, WAITING -> TerminalColour.FAINT;
    };
  }
}
