package dev.tasuki.runs.follow;

import dev.tasuki.runs.terminal.TerminalSize;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.terminal.WrappedText;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepTreeText;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.runs.view.loop.LoopCard;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Fits open runs into the rows of a terminal. If the steps do not fit, the groups in which nothing
 * happens take one row each, and then only the steps around the current one are shown.
 *
 * @param samples as {@link FollowedStep#of}
 */
record LiveTree(RunText.Style style, boolean samples) {
  private static final String INDENT = "  ";
  private static final Set<ItemState> TROUBLED =
      Set.of(ItemState.UNKNOWN, ItemState.FAILED, ItemState.UNREACHABLE);

  /** The higher the urgency of a row, the more the user wants to see it. */
  private record Row(String text, boolean isStep, int urgency) {}

  /**
   * The rows, which may be wider than the room.
   *
   * @param runs a run, and then its child runs
   */
  List<String> rows(List<RunView> runs, Instant now, TerminalSize room) {
    List<String> footer =
        runs.stream().flatMap(run -> footer(run).stream()).limit(room.rows() / 3).toList();
    int left = Math.max(1, room.rows() - 1 - footer.size());
    List<Row> body = body(runs, now, room.columns(), false);
    if (body.size() > left) {
      body = body(runs, now, room.columns(), true);
    }
    List<String> rows = new ArrayList<>();
    rows.add(new RunText(style).title(runs.getFirst(), now, room.columns()));
    rows.addAll(window(body, left));
    rows.addAll(footer);
    return rows;
  }

  private List<Row> body(List<RunView> runs, Instant now, int columns, boolean compact) {
    StepTreeText text = new StepTreeText(style);
    List<Row> rows = new ArrayList<>();
    for (RunView run : runs) {
      boolean isChild = !run.id().equals(runs.getFirst().id());
      if (isChild) {
        rows.add(new Row(new RunText(style).title(run, now, columns), false, 0));
      }
      if (!isChild || !run.state().ended()) {
        FollowedStep.of(run, text.headings(run), samples)
            .forEach(step -> add(rows, run, step, now, columns, compact));
      }
    }
    return rows;
  }

  private void add(
      List<Row> rows, RunView run, FollowedStep step, Instant now, int columns, boolean compact) {
    StepTreeText text = new StepTreeText(style);
    String row = text.row(step.heading(), now);
    String detail = text.detail(run, step.step());
    String whole = detail.isEmpty() ? row : row + INDENT + text.faint(detail);
    if (step.isOpen() && !detail.isEmpty() && WrappedText.width(whole) > columns) {
      rows.add(new Row(row, true, urgency(step)));
      rows.add(new Row(INDENT.repeat(step.heading().depth() + 3) + text.faint(detail), false, 0));
    } else {
      rows.add(new Row(whole, true, urgency(step)));
    }
    if (!compact || step.isOpen() || step.hasTroubleInside()) {
      step.inside().forEach(inner -> add(rows, run, inner, now, columns, compact));
    }
  }

  private static int urgency(FollowedStep step) {
    if (!step.isOpen() || step.inside().stream().anyMatch(FollowedStep::isOpen)) {
      return step.state() == StepState.PENDING || step.step().started().isEmpty() ? 0 : 1;
    }
    if (step.state().bad()) {
      return 4;
    }
    // A step that waits for a child run gives way to the steps of that run.
    return step.step().kind().equals("run") ? 2 : 3;
  }

  private List<String> window(List<Row> rows, int room) {
    if (rows.size() <= room) {
      return rows.stream().map(Row::text).toList();
    }
    int focus = focus(rows);
    if (room < 3) {
      return rows.stream().skip(focus).limit(room).map(Row::text).toList();
    }
    int from = Math.clamp(focus - (room - 1) / 2, 0, rows.size() - room);
    int to = from + room;
    List<String> shown = new ArrayList<>(rows.subList(from, to).stream().map(Row::text).toList());
    if (from > 0) {
      shown.set(0, hidden("view.follow.above", rows.subList(0, from + 1)));
    }
    if (to < rows.size()) {
      shown.set(room - 1, hidden("view.follow.below", rows.subList(to - 1, rows.size())));
    }
    return List.copyOf(shown);
  }

  /** The first of the most urgent rows. Between two steps, it is the last one that has begun. */
  private static int focus(List<Row> rows) {
    int most = rows.stream().mapToInt(Row::urgency).max().orElse(0);
    IntStream urgent = IntStream.range(0, rows.size()).filter(i -> rows.get(i).urgency() == most);
    return (most == 1 ? urgent.max() : urgent.min()).orElse(0);
  }

  private String hidden(String key, List<Row> rows) {
    long steps = rows.stream().filter(Row::isStep).count();
    return INDENT + new StepTreeText(style).faint(Text.of(key, steps).in(style.language()));
  }

  /** What the steps do not tell, the most important first. */
  private List<String> footer(RunView run) {
    if (run.state().ended()) {
      return List.of();
    }
    RunCard card = RunCard.of(run, style.language(), style::local);
    List<String> lines = new ArrayList<>();
    if (run.state() == RunState.PAUSED || run.state() == RunState.UNDOING) {
      lines.add(card.now());
    }
    card.waits().forEach(it -> lines.add(Text.of("view.follow.waits", it).in(style.language())));
    List<LoopCard> loops =
        LoopCard.of(run, style.language(), style::local).stream()
            .filter(it -> it.loop().count(ItemState.WAITING) < it.loop().total())
            .toList();
    loops.reversed().forEach(loop -> lines.add(loop.headline()));
    loops.stream()
        .flatMap(loop -> loop.rows().stream())
        .filter(row -> TROUBLED.contains(row.state()))
        .forEach(row -> lines.add(row.plain()));
    lines.addAll(card.notes());
    return lines.stream().map(TerminalText::line).toList();
  }
}
