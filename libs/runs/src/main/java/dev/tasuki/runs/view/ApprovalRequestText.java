package dev.tasuki.runs.view;

import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.TextColumns.Cell;
import dev.tasuki.runs.view.asked.ApprovalCard;
import dev.tasuki.runs.view.asked.AskedChange;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Lays out an {@link ApprovalCard} for a terminal, with the commands that answer it. */
final class ApprovalRequestText {
  private static final String INDENT = "  ";

  private final RunText.Style style;
  private final Messages messages;

  ApprovalRequestText(RunText.Style style, Messages messages) {
    this.style = style;
    this.messages = messages;
  }

  List<String> lines(RunView view, OpenApproval request) {
    ApprovalCard card =
        ApprovalCard.of(view, request, style.language(), it -> LocalTimes.in(it, style.zone()));
    List<String> lines = new ArrayList<>();
    lines.add(
        TerminalColour.WAITING.write(
            messages.text("question", TerminalText.line(card.headline())), style.color()));
    lines.addAll(WaitText.warnings(card));
    lines.add(INDENT + card.lead());
    card.changes().forEach(change -> lines.addAll(change(change)));
    for (ApprovalCard.Cleanup cleanup : card.cleanups()) {
      lines.add(INDENT + TerminalText.line(cleanup.title() + " · " + cleanup.step().action()));
      lines.addAll(values(cleanup.step().input()).lines(INDENT.repeat(3), style.color()));
    }
    TextColumns table = WaitText.table(card.rows());
    String approve = NextCommand.approve(view, request);
    table.row(new Cell(messages.text("question.answer"), TerminalColour.BOLD), Cell.of(approve));
    table.row(
        Cell.of(""),
        Cell.of(messages.text("question.offterminal", approve, ApprovalCard.digits(request))));
    table.row(Cell.of(""), Cell.of(NextCommand.deny(view, request)));
    lines.addAll(table.lines(INDENT, style.color()));
    return lines;
  }

  private List<String> change(AskedChange change) {
    List<String> lines = new ArrayList<>();
    lines.add(
        INDENT
            + TerminalText.line(change.title())
            + " — "
            + TerminalText.line(change.riskAndUndo()));
    change.effects().forEach(it -> lines.add(INDENT.repeat(3) + "→ " + TerminalText.line(it)));
    lines.add(
        INDENT.repeat(3)
            + change.details().stream()
                .map(row -> TerminalText.line(row.plain()))
                .collect(Collectors.joining(" · ")));
    TextColumns table = values(change.step().input());
    change
        .step()
        .facts()
        .forEach(
            (name, value) ->
                table.row(Cell.of(name), value(value), Cell.of(messages.text("fact"))));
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
