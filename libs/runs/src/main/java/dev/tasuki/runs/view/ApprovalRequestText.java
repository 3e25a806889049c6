package dev.tasuki.runs.view;

import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.TextColumns.Cell;
import dev.tasuki.runs.view.asked.ApprovalCard;
import dev.tasuki.runs.view.asked.AskedChange;
import dev.tasuki.runs.view.asked.CardRow;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Lays out an {@link ApprovalCard} for a terminal, with the commands that answer it. */
final class ApprovalRequestText {
  private static final String INDENT = "  ";

  private final RunText.Style style;
  private final Locale language;

  ApprovalRequestText(RunText.Style style, Locale language) {
    this.style = style;
    this.language = language;
  }

  List<String> lines(RunView view, OpenApproval request) {
    return lines(view, request, NextCommand.reaches(view));
  }

  List<String> withoutCommands(RunView view, OpenApproval request) {
    return lines(view, request, false);
  }

  private List<String> lines(RunView view, OpenApproval request, boolean commands) {
    ApprovalCard card =
        ApprovalCard.of(view, request, style.language(), it -> LocalTimes.in(it, style.zone()));
    List<String> lines = new ArrayList<>();
    lines.add(
        TerminalColour.WAITING.write(
            Text.of("view.question", WaitText.whole(card.headline())).in(language), style.color()));
    PreviewText previews = new PreviewText(style, view);
    lines.addAll(previews.losses(card.previews()));
    // The text may quote outside data. The margin keeps its lines from passing as Tasuki's.
    card.explanation().forEach(line -> lines.add(INDENT + "│" + WaitText.indented(line)));
    lines.addAll(WaitText.warnings(card));
    card.previews().cards().forEach(preview -> lines.addAll(previews.lines(preview)));
    lines.add(INDENT + card.lead());
    card.changes().forEach(change -> lines.addAll(change(change)));
    for (ApprovalCard.Cleanup cleanup : card.cleanups()) {
      if (style.details()) {
        lines.add(INDENT + TerminalText.line(cleanup.title() + " · " + cleanup.step().action()));
        lines.addAll(values(cleanup.input()).lines(INDENT.repeat(3), style.color()));
      } else if (cleanup.always()) {
        lines.add(INDENT + TerminalText.line(cleanup.title()));
      }
    }
    card.scripts().forEach(script -> script.lines().forEach(line -> lines.add(INDENT + line)));
    // The beginning of a long request has left the screen when the user answers.
    lines.addAll(previews.losses(card.previews()));
    TextColumns table =
        WaitText.table(
            card.rows().stream()
                .filter(row -> style.details() || row.place() != CardRow.Place.DETAIL)
                .toList());
    if (commands) {
      addCommands(table, view, request);
    }
    lines.addAll(table.lines(INDENT, style.color()));
    return lines;
  }

  private void addCommands(TextColumns table, RunView view, OpenApproval request) {
    String approve = NextCommand.approve(view, request);
    table.row(
        new Cell(Text.of("view.question.answer").in(language), TerminalColour.BOLD),
        Cell.of(approve));
    if (style.details()) {
      table.row(
          Cell.of(""),
          Cell.of(
              Text.of("view.question.offterminal", approve, ApprovalCard.digits(request))
                  .in(language)));
    }
    table.row(Cell.of(""), Cell.of(NextCommand.deny(view, request)));
    if (!style.details()) {
      table.row(
          new Cell(Text.of("view.question.details").in(language), TerminalColour.BOLD),
          Cell.of(NextCommand.show(view) + " --details"));
    }
  }

  private List<String> change(AskedChange change) {
    List<String> lines = new ArrayList<>();
    lines.add(
        INDENT
            + TerminalText.line(change.title())
            + " — "
            + TerminalText.line(change.riskAndUndo()));
    change.effects().forEach(it -> lines.add(INDENT.repeat(3) + "→ " + TerminalText.line(it)));
    if (!style.details()) {
      if (!change.caveat().isEmpty()) {
        lines.add(INDENT.repeat(3) + change.caveat());
      }
      lines.addAll(values(change.tellingInput()).lines(INDENT.repeat(3), style.color()));
      return lines;
    }
    lines.add(
        INDENT.repeat(3)
            + change.details().stream()
                .map(row -> TerminalText.line(row.plain()))
                .collect(Collectors.joining(" · ")));
    TextColumns table = values(change.input());
    change
        .facts()
        .forEach((name, value) ->
            table.row(Cell.of(name), value(value), Cell.of(Text.of("view.fact").in(language))));
    lines.addAll(table.lines(INDENT.repeat(3), style.color()));
    return lines;
  }

  private static TextColumns values(Map<String, Object> values) {
    TextColumns table = new TextColumns();
    values.forEach((name, value) -> table.row(Cell.of(name), value(value)));
    return table;
  }

  private static Cell value(Object value) {
    boolean structured = value instanceof Map || value instanceof Iterable;
    return Cell.of(TerminalText.line(structured ? Json.write(value) : String.valueOf(value)));
  }
}
