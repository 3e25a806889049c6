package dev.tasuki.runs.view;

import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.TextColumns.Cell;
import dev.tasuki.runs.view.loop.LoopCard;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** The steps of a run for a terminal: as a tree, or one by one as the lines of a log. */
public final class StepTreeText {
  private static final String INDENT = "  ";

  private final RunText.Style style;
  private final Locale language;

  public StepTreeText(RunText.Style style) {
    this.style = style;
    this.language = style.language();
  }

  /** The steps that are shown. */
  public List<StepHeading> headings(RunView view) {
    if (!style.details()) {
      return ShownSteps.of(view, language, times -> LocalTimes.in(times, style.zone()));
    }
    return StepView.folded(view.steps()).stream()
        .map(step ->
            new StepHeading(
                LoopCard.withProgress(view, step),
                step.depth(),
                step.title().isEmpty()
                    ? step.path().substring(step.path().lastIndexOf('/') + 1)
                    : TerminalText.line(step.title())))
        .toList();
  }

  /** One step with its state, as a line of a log. */
  public String progress(RunView view, StepHeading heading) {
    String detail = detail(view, heading.step());
    return heading.text()
        + " · "
        + Text.of("view.step." + heading.step().state().word()).in(language)
        + (detail.isEmpty() ? "" : ": " + detail);
  }

  /** One step as a row of a tree that changes, so its columns do not depend on the other rows. */
  public String row(StepHeading heading, Instant now) {
    StepView step = heading.step();
    int widest =
        Stream.of(StepState.PENDING, StepState.WAITING, StepState.RUNNING, StepState.SKIPPED)
            .mapToInt(state -> TerminalText.width(state(state).text()))
            .max()
            .orElseThrow();
    Cell state = state(step.state());
    return INDENT
        + state.ink().write(state.text(), style.color())
        + " ".repeat(Math.max(1, widest + 2 - TerminalText.width(state.text())))
        + timedTitle(heading, now);
  }

  public String faint(String text) {
    return TerminalColour.FAINT.write(text, style.color());
  }

  private Cell state(StepState state) {
    return new Cell(
        mark(state) + " " + Text.of("view.step." + state.word()).in(language), ink(state));
  }

  private static String timedTitle(StepHeading heading, Instant now) {
    String took = took(heading.step(), now);
    return INDENT.repeat(heading.depth())
        + heading.text()
        + (took.isEmpty() || took.equals("0s") ? "" : " (" + took + ")");
  }

  /** On a narrow terminal without actions and times of day, each detail below its step. */
  List<String> lines(RunView view, Instant now, Function<Instant, String> clock) {
    TextColumns wide = new TextColumns();
    TextColumns narrow = new TextColumns();
    for (StepHeading heading : headings(view)) {
      StepView step = heading.step();
      Cell state = state(step.state());
      String indent = INDENT.repeat(heading.depth());
      String took = took(step, now);
      String detail = detail(view, step);
      wide.row(
          state,
          Cell.of(indent + heading.text()),
          new Cell(step.action(), TerminalColour.FAINT),
          Cell.of(step.started().map(clock).orElse("")),
          Cell.of(took),
          Cell.of(detail));
      narrow.row(state, Cell.of(timedTitle(heading, now)));
      if (!detail.isEmpty()) {
        narrow.row(Cell.of(""), new Cell(indent + INDENT + detail, TerminalColour.FAINT));
      }
    }
    return (wide.fits(INDENT, style.columns()) ? wide : narrow).lines(INDENT, style.color());
  }

  /** What is to be said of a step beside its state; often nothing. */
  public String detail(RunView view, StepView step) {
    List<String> parts = new ArrayList<>();
    Text detail =
        style.details() ? step.detailText() : StepTitles.of(view).in(step.detailInWords());
    if (!detail.isEmpty()) {
      parts.add(said(detail));
    }
    view.changes().stream()
        .filter(change -> change.path().equals(step.path()) && !change.approvedBy().isEmpty())
        .findFirst()
        .ifPresent(change ->
            parts.add(
                Text.of("view.step.approved", String.join(", ", change.approvedBy()))
                    .in(language)));
    if (step.attempts() > 1) {
      parts.add(Text.of("view.step.attempts", step.attempts()).in(language));
    }
    step.link().ifPresent(parts::add);
    return String.join("; ", parts);
  }

  private String said(Text text) {
    return TerminalText.line(LocalTimes.in(text, style.language(), style.zone()));
  }

  private static String took(StepView step, Instant now) {
    return step.started()
        .map(from -> span(Duration.between(from, step.ended().orElse(now))))
        .orElse("");
  }

  static String span(Duration duration) {
    long seconds = Math.max(0, duration.toSeconds());
    if (seconds < 60) {
      return seconds + "s";
    }
    long minutes = seconds / 60;
    if (minutes < 60) {
      return minutes + "m" + twoDigits(seconds % 60) + "s";
    }
    long hours = minutes / 60;
    return hours < 24
        ? hours + "h" + twoDigits(minutes % 60) + "m"
        : hours / 24 + "d" + twoDigits(hours % 24) + "h";
  }

  private static String twoDigits(long number) {
    return number < 10 ? "0" + number : Long.toString(number);
  }

  private static TerminalColour ink(StepState state) {
    return switch (state) {
      case PENDING, SKIPPED, NOT_RUN -> TerminalColour.FAINT;
      case WAITING -> TerminalColour.WAITING;
      case RUNNING -> TerminalColour.BUSY;
      case DONE -> TerminalColour.GOOD;
      case FAILED, TIMED_OUT, DENIED, UNKNOWN, HELD -> TerminalColour.BAD;
    };
  }

  private static String mark(StepState state) {
    return switch (state) {
      case PENDING -> "·";
      case WAITING, UNKNOWN -> "?";
      case RUNNING -> ">";
      case DONE -> "✓";
      case SKIPPED, NOT_RUN -> "-";
      case FAILED, TIMED_OUT, DENIED -> "✗";
      case HELD -> "!";
    };
  }
}
