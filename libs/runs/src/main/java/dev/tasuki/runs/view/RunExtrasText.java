package dev.tasuki.runs.view;

import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.TextColumns.Cell;
import dev.tasuki.runs.view.asked.PreviewCards;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What a run has beside its steps: what users answered, locks, evidence, outputs, and what it
 * proposes to start.
 */
final class RunExtrasText {
  private static final String INDENT = "  ";
  private static final int SHOWN = 200;
  private static final int MOST_ROWS = 20;

  private final RunText.Style style;
  private final Locale language;

  RunExtrasText(RunText.Style style, Locale language) {
    this.style = style;
    this.language = language;
  }

  /**
   * The sections that have something to say.
   *
   * @param clock writes a time as the rest of the run's text does
   */
  List<String> lines(RunView view, Function<Instant, String> clock) {
    List<String> lines = new ArrayList<>();
    PreviewCards previews = PreviewCards.ofSteps(view, language);
    if (!previews.cards().isEmpty() && (style.details() || PreviewCards.areResultOf(view))) {
      lines.add("");
      PreviewText text = new PreviewText(style, view);
      lines.addAll(text.lines(previews));
      // The beginning of a long text has left the screen.
      lines.addAll(text.losses(previews));
    }
    TextColumns answers = new TextColumns();
    view.answers()
        .forEach(one ->
            answers.row(
                Cell.of(clock.apply(one.at())),
                Cell.of(StepHeading.named(view, one.path(), style.language())),
                Cell.of(
                    Text.of("view.answered." + one.what(), TerminalText.line(one.person()))
                        .in(language)),
                Cell.of(said(one))));
    section(lines, "view.answers", answers);
    TextColumns locks = new TextColumns();
    view.open()
        .locks()
        .forEach(lock ->
            locks.row(Cell.of(TerminalText.line(RunLock.shown(lock.key()))), Cell.of(state(lock))));
    section(lines, "view.locks", locks);
    TextColumns evidence = new TextColumns();
    view.results()
        .evidence()
        .forEach(one ->
            evidence.row(
                Cell.of(TerminalText.line(one.title())),
                new Cell(one.digest(), TerminalColour.FAINT)));
    section(lines, "view.evidence", evidence);
    TextColumns outputs = new TextColumns();
    ResultTable.others(view.results().outputs())
        .forEach((name, value) -> outputs.row(Cell.of(name), Cell.of(shown(value))));
    section(lines, "view.outputs", outputs);
    ResultTable.of(view.results().outputs()).forEach(table -> table(lines, view, table));
    TextColumns proposals = new TextColumns();
    view.results()
        .proposals()
        .forEach(one -> proposals.row(Cell.of(one.runbook()), Cell.of(NextCommand.start(one))));
    section(lines, "view.proposals", proposals);
    return lines;
  }

  private void table(List<String> lines, RunView view, ResultTable table) {
    TextColumns rows = new TextColumns();
    if (!table.columns().equals(List.of(table.name()))) {
      rows.row(
          table.columns().stream()
              .map(name -> new Cell(shown(name), TerminalColour.FAINT))
              .toArray(Cell[]::new));
    }
    table.rows().stream()
        .limit(MOST_ROWS)
        .forEach(row -> rows.row(row.stream().map(it -> Cell.of(shown(it))).toArray(Cell[]::new)));
    String name = shown(table.name());
    lines.add("");
    lines.add(
        TerminalColour.BOLD.write(
            Text.of("view.table", name, table.rows().size()).in(language), style.color()));
    lines.addAll(rows.linesOrStacked(INDENT, style));
    if (table.rows().size() > MOST_ROWS) {
      lines.add(INDENT + Text.of("view.table.more", MOST_ROWS, view.id(), name).in(language));
    }
  }

  private static String said(GivenAnswer answer) {
    return answer.fields().isEmpty()
        ? TerminalText.line(answer.reason())
        : answer.fields().entrySet().stream()
            .map(field -> TerminalText.line(field.getKey()) + "=" + shown(field.getValue()))
            .collect(Collectors.joining(", "));
  }

  private String state(RunLock lock) {
    String holder = lock.holder().map(TerminalText::line).orElse("");
    if (lock.held()) {
      return holder.isEmpty()
          ? Text.of("view.lock.held").in(language)
          : Text.of("view.lock.shared", holder).in(language);
    }
    return holder.isEmpty() || lock.place() == 0
        ? Text.of("view.lock.wanted").in(language)
        : Text.of("view.lock.queued", String.valueOf(lock.place()), holder).in(language);
  }

  private void section(List<String> lines, String title, TextColumns table) {
    List<String> rows = table.linesOrStacked(INDENT, style);
    if (!rows.isEmpty()) {
      lines.add("");
      lines.add(TerminalColour.BOLD.write(Text.of(title).in(language), style.color()));
      lines.addAll(rows);
    }
  }

  private static String shown(Object value) {
    String text = TerminalText.line(value instanceof String string ? string : Json.write(value));
    return ShortText.of(text, SHOWN);
  }
}
