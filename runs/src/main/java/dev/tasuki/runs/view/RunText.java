package dev.tasuki.runs.view;

import dev.tasuki.record.Mode;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.terminal.WrappedText;
import dev.tasuki.runs.view.RunView.Change;
import dev.tasuki.runs.view.RunView.Held;
import dev.tasuki.runs.view.RunView.Question;
import dev.tasuki.runs.view.TextColumns.Cell;
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A run as text for a terminal: what is wrong, what was changed, what happens now, who is waited
 * for and the next command first; then the open approval requests and the step tree.
 */
public final class RunText {
  private static final String INDENT = "  ";
  private static final int LONGEST_PARAMETER = 260;

  /** More than a run's last message may have: its end says what to do. */
  private static final int LONGEST_NOW = 1500;

  private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");
  private static final DateTimeFormatter DAY_AND_CLOCK =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

  /** Ways on which, of a step of which nobody knows, say what happened. */
  private static final List<String> ANSWERS =
      List.of(WayOn.RETRY.word(), WayOn.SKIP.word(), WayOn.DONE.word());

  private final Style style;
  private final Messages messages;
  private final NextCommand next;
  private final ApprovalRequestText questions;
  private final StepTreeText tree;

  /**
   * How a run is written.
   *
   * @param language Japanese for {@code ja}, otherwise English
   * @param color whether escape sequences may be used; everything is said in words as well
   * @param zone of the times shown
   * @param columns of the terminal, which decide the layout; {@link WrappedText} breaks long lines
   * @param details whether every step is shown, with the conditions that decided it
   */
  public record Style(Locale language, boolean color, ZoneId zone, int columns, boolean details) {
    /** Without details, in lines of any length. */
    public Style(Locale language, boolean color, ZoneId zone) {
      this(language, color, zone, Integer.MAX_VALUE, false);
    }
  }

  public RunText(Style style) {
    this.style = style;
    this.messages = Messages.of(RunText.class, style.language());
    this.tree = new StepTreeText(style);
    this.next = new NextCommand(messages);
    this.questions = new ApprovalRequestText(style, messages);
  }

  /** The run, for nobody in particular. */
  public String render(RunView view, Instant now) {
    return write(view, Optional.empty(), now);
  }

  /**
   * The run, for one person.
   *
   * @param yours paths of the gates that this person may decide now
   */
  public String render(RunView view, List<String> yours, Instant now) {
    return write(view, Optional.of(List.copyOf(yours)), now);
  }

  /** One open approval request with its plan, and the exact commands that answer it. */
  public String question(RunView view, Question question) {
    return String.join("\n", questions.lines(view, question)) + "\n";
  }

  /** The step tree alone. */
  public String tree(RunView view, Instant now) {
    return String.join("\n", tree.lines(view, now, at -> clock(view, at))) + "\n";
  }

  private String write(RunView view, Optional<List<String>> yours, Instant now) {
    List<String> lines = new ArrayList<>();
    lines.addAll(head(view));
    lines.add("");
    lines.addAll(summary(view, yours));
    for (Question question : view.questions()) {
      lines.add("");
      lines.addAll(questions.lines(view, question));
    }
    for (RunView.Form form : view.forms()) {
      lines.add("");
      lines.addAll(new FormText(style, messages).lines(view, form));
    }
    for (Held held : view.held()) {
      lines.add("");
      lines.addAll(held(view, held));
    }
    lines.add("");
    lines.add(TerminalColour.BOLD.write(messages.text("steps"), style.color()));
    lines.addAll(tree.lines(view, now, at -> clock(view, at)));
    lines.addAll(new RunExtrasText(style, messages).lines(view, at -> clock(view, at)));
    if (!view.notes().isEmpty()) {
      lines.add("");
      lines.add(TerminalColour.BOLD.write(messages.text("notes"), style.color()));
      view.noteTexts().forEach(note -> lines.add(INDENT + said(note)));
    }
    return String.join("\n", lines) + "\n";
  }

  private List<String> head(RunView view) {
    String state = messages.text("run." + view.shownState());
    String times =
        messages.text("started", DAY_AND_CLOCK.format(view.started().atZone(style.zone())))
            + view.ended()
                .map(
                    end ->
                        messages.text(
                            "ended", StepTreeText.span(Duration.between(view.started(), end))))
                .orElse("");
    List<String> lines = new ArrayList<>();
    lines.add(
        TerminalColour.BOLD.write(TerminalText.line(view.title()), style.color())
            + INDENT
            + ink(view).write("[" + state + "]", style.color()));
    lines.add(
        messages.text(
            "head",
            view.id(),
            view.mode().word(),
            TerminalText.line(view.requester().name()),
            times));
    view.agent()
        .map(agent -> messages.text("agent", agent, TerminalText.line(view.reason())))
        .ifPresent(lines::add);
    parameters(view).ifPresent(lines::add);
    view.bundle()
        .ifPresent(bundle -> lines.add(messages.text("bundle", TerminalText.line(bundle))));
    return lines;
  }

  /** An execution names its objects in its approval requests and changes. */
  private Optional<String> parameters(RunView view) {
    List<String> given = new ArrayList<>();
    view.parameters()
        .forEach(
            (name, value) -> {
              String typed = StartCommandLine.typed(value);
              if (!typed.isEmpty()) {
                given.add(name + "=" + TerminalText.line(typed, LONGEST_PARAMETER));
              }
            });
    return view.mode() == Mode.EXECUTE || given.isEmpty()
        ? Optional.empty()
        : Optional.of(messages.text("parameters", String.join(" ", given)));
  }

  private List<String> summary(RunView view, Optional<List<String>> yours) {
    TextColumns table = new TextColumns();
    if (!view.wrong().isEmpty()) {
      table.row(label("wrong"), new Cell(said(view.wrongText()), TerminalColour.BAD));
    }
    List<FindingRows.Row> finding = FindingRows.of(view, style.language());
    for (FindingRows.Row row : finding) {
      rows(
          table,
          row.label(),
          row.lines().stream().map(line -> TerminalText.line(line, LONGEST_NOW)).toList());
    }
    rows(
        table,
        messages.text("changed"),
        view.changes().stream().map(it -> change(view, it)).toList());
    if (view.changes().isEmpty()) {
      table.row(label("changed"), Cell.of(messages.text("changed.nothing")));
    }
    if (finding.isEmpty() || !FindingCard.tellsResult(view)) {
      table.row(
          label("now"),
          new Cell(
              TerminalText.line(
                  NowText.byTitles(view, style.language(), style.zone()), LONGEST_NOW),
              ink(view)));
    }
    table.row(label("waiting"), Cell.of(waiting(view)));
    rows(table, messages.text("next"), next.of(view, yours));
    rows(table, messages.text("next.or"), NextCommand.execution(view).stream().toList());
    return table.lines("", style.color());
  }

  private static void rows(TextColumns table, String label, List<String> lines) {
    for (int i = 0; i < lines.size(); i++) {
      table.row(new Cell(i == 0 ? label : "", TerminalColour.BOLD), Cell.of(lines.get(i)));
    }
  }

  private Cell label(String key) {
    return new Cell(messages.text(key), TerminalColour.BOLD);
  }

  private String change(RunView view, Change change) {
    String what = TerminalText.line(change.what());
    String approved =
        change.approvedBy().isEmpty()
            ? ""
            : messages.text("change.approved", String.join(", ", change.approvedBy()));
    return messages.text(
        change.certain() ? "change" : "change.uncertain",
        clock(view, change.at()),
        what.isEmpty() ? change.action() : what,
        messages.text("undo." + change.undo().word()),
        approved);
  }

  private String waiting(RunView view) {
    if (Stopped.resume(view).isPresent()) {
      return messages.text("waiting.paused");
    }
    if (!view.questions().isEmpty()) {
      List<String> who = new ArrayList<>();
      for (Question question : view.questions()) {
        who.add(
            messages.text(
                "waiting.gate",
                questions.who(question),
                question.gate(),
                clock(view, question.expires())));
      }
      return String.join("; ", who);
    }
    if (!view.forms().isEmpty()) {
      RunView.Form form = view.forms().getFirst();
      return messages.text("waiting.form", String.join("/", form.who()), form.path());
    }
    if (!view.held().isEmpty()) {
      Held first = view.held().getFirst();
      return messages.text(
          Stopped.frozen(first) ? "waiting.frozen" : "waiting.held",
          StepHeading.named(view, first.path(), style.language()));
    }
    return messages.text("waiting.nobody");
  }

  private List<String> held(RunView view, Held held) {
    List<String> lines = new ArrayList<>();
    String title =
        messages.text(
            "held",
            StepHeading.named(view, held.path(), style.language()),
            clock(view, held.since()),
            held.code());
    lines.add(TerminalColour.BAD.write(title, style.color()));
    lines.add(INDENT + said(held.whyText()));
    if (held.unknown()) {
      lines.add(INDENT + messages.text("held.unknown"));
    }
    TextColumns table = new TextColumns();
    for (String way : held.ways()) {
      for (String command : NextCommand.way(view, held, way)) {
        table.row(Cell.of(command), Cell.of(meaning(held, way, command)));
      }
    }
    lines.addAll(table.linesOrStacked(INDENT, style));
    return lines;
  }

  private String meaning(Held held, String way, String command) {
    if (command.contains(" --input ")) {
      return messages.text("way.retry.input", String.join(", ", held.changeable()));
    }
    if (command.contains(" --undo ")) {
      return messages.text("way.abort.undo");
    }
    return messages.text(command.contains(" --leave ") ? "way.abort.leave" : meaningOf(held, way));
  }

  private static String meaningOf(Held held, String way) {
    return (held.unknown() && ANSWERS.contains(way) ? "way.unknown." : "way.") + way;
  }

  private String said(Text text) {
    return TerminalText.line(LocalTimes.in(text, style.language(), style.zone()));
  }

  private String clock(RunView view, Instant at) {
    boolean sameDay =
        at.atZone(style.zone())
            .toLocalDate()
            .equals(view.started().atZone(style.zone()).toLocalDate());
    return (sameDay ? CLOCK : DAY_AND_CLOCK).format(at.atZone(style.zone()));
  }

  /** Green means fixed. */
  private static TerminalColour ink(RunView view) {
    return switch (view.state()) {
      case RUNNING, UNDOING -> TerminalColour.BUSY;
      case WAITING, PAUSED -> TerminalColour.WAITING;
      case DONE ->
          view.mode() == Mode.EXECUTE && !view.unverified()
              ? TerminalColour.GOOD
              : TerminalColour.WAITING;
      case HANDED_OVER -> TerminalColour.WAITING;
      case NO_ACTION -> TerminalColour.PLAIN;
      case HELD, REFUSED, FAILED, DENIED, ABORTED, TERMINATED, TIMED_OUT -> TerminalColour.BAD;
    };
  }
}
