package dev.tasuki.runs.view;

import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.TextColumns.Cell;
import dev.tasuki.runs.view.asked.AskedCard;
import dev.tasuki.runs.view.asked.CardRow;
import dev.tasuki.runs.view.asked.FormCard;
import dev.tasuki.runs.view.asked.HeldCard;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Lays out a {@link FormCard} or a {@link HeldCard} for a terminal, with its commands. */
final class WaitText {
  private static final String INDENT = "  ";

  private final RunText.Style style;
  private final Locale language;

  WaitText(RunText.Style style, Locale language) {
    this.style = style;
    this.language = language;
  }

  List<String> lines(RunView view, OpenForm form) {
    FormCard card = FormCard.of(form, style.language(), this::local);
    List<String> text = card.headline().lines().toList();
    String first = whole(text.isEmpty() ? "" : text.getFirst());
    List<String> lines = new ArrayList<>();
    lines.add(
        TerminalColour.WAITING.write(Text.of("view.form", first).in(language), style.color()));
    text.stream().skip(1).forEach(line -> lines.add(indented(line)));
    lines.addAll(warnings(card));
    TextColumns fields = new TextColumns();
    for (FormCard.FieldLine field : card.fields()) {
      fields.row(
          Cell.of(field.name()), Cell.of(field.type()), Cell.of(TerminalText.line(field.about())));
    }
    for (int i = 0; i < card.checklist().size(); i++) {
      fields.row(
          Cell.of(Text.of("view.form.item", i + 1).in(language)),
          Cell.of(""),
          Cell.of(TerminalText.line(card.checklist().get(i))));
    }
    lines.addAll(fields.lines(INDENT, style.color()));
    lines.addAll(table(card.rows()).lines(INDENT, style.color()));
    if (NextCommand.reaches(view)) {
      lines.add(INDENT + NextCommand.answer(view, form));
    }
    return lines;
  }

  /** A responder acts on an author's text, so it keeps its lines and is never cut. */
  static String whole(String line) {
    return TerminalText.line(line, line.length());
  }

  static String indented(String line) {
    int indent = line.length() - line.stripLeading().length();
    return line.isBlank() ? "" : INDENT + " ".repeat(indent) + whole(line);
  }

  List<String> lines(RunView view, HeldStep held) {
    HeldCard card = HeldCard.of(view, held, style.language(), this::local);
    List<String> lines = head(card);
    lines.add(1, INDENT + TerminalText.line(card.why()));
    lines.addAll(table(card.rows()).lines(INDENT, style.color()));
    TextColumns ways = new TextColumns();
    for (HeldCard.Way way : card.ways()) {
      for (String command :
          NextCommand.reaches(view)
              ? NextCommand.way(view, held, way.word())
              : List.of(way.word())) {
        ways.row(Cell.of(command), Cell.of(meaning(held, way, command)));
      }
    }
    lines.addAll(ways.linesOrStacked(INDENT, style));
    card.previews().forEach(it -> lines.add(INDENT + TerminalText.line(it)));
    return lines;
  }

  static List<String> warnings(AskedCard card) {
    List<String> lines = new ArrayList<>();
    for (CardRow row : card.rows(CardRow.Place.WARNING)) {
      row.lines().forEach(line -> lines.add(INDENT + row.label() + ": " + TerminalText.line(line)));
    }
    return lines;
  }

  /** The rows that are no warnings. */
  static TextColumns table(List<CardRow> rows) {
    TextColumns table = new TextColumns();
    for (CardRow row : rows) {
      for (int i = 0; row.place() != CardRow.Place.WARNING && i < row.lines().size(); i++) {
        table.row(
            new Cell(i == 0 ? row.label() : "", TerminalColour.BOLD),
            Cell.of(TerminalText.line(row.lines().get(i))));
      }
    }
    return table;
  }

  private List<String> head(HeldCard card) {
    List<String> lines = new ArrayList<>();
    lines.add(
        TerminalColour.BAD.write(
            Text.of("view.held", TerminalText.line(card.headline())).in(language), style.color()));
    lines.addAll(warnings(card));
    return lines;
  }

  /**
   * Describes a command for a held step. An option such as {@code --undo} has a more specific
   * description.
   */
  private String meaning(HeldStep held, HeldCard.Way way, String command) {
    if (command.contains(" --input ")
        && !held.code().equals(RunbookError.UNDO_VALUES_UNKNOWN.id())) {
      return Text.of("view.way.retry.input", String.join(", ", held.changeable())).in(language);
    }
    if (command.contains(" --undo ")) {
      return Text.of("view.way.abort.undo").in(language);
    }
    return command.contains(" --leave ")
        ? Text.of("view.way.abort.leave").in(language)
        : way.meaning();
  }

  private String local(String times) {
    return LocalTimes.in(times, style.zone());
  }
}
