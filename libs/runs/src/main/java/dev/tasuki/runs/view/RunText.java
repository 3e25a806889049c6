package dev.tasuki.runs.view;

import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.terminal.WrappedText;
import dev.tasuki.runs.view.TextColumns.Cell;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.run.ChangeLine;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.runs.view.run.RunFailure;
import dev.tasuki.runs.view.run.RunbookVersion;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A run as text for a terminal: what is wrong, what was changed, what happens now, who is waited
 * for and the next command first; then the open approval requests and the step tree.
 */
public final class RunText {
  private static final String INDENT = "  ";
  private static final int LONGEST_PARAMETER = 260;

  /**
   * This limit exceeds that of a run's last message, because the end of the message says what to
   * do.
   */
  private static final int LONGEST_NOW = 1500;

  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("HH:mm:ss z", Locale.ENGLISH);
  private static final DateTimeFormatter DAY_AND_CLOCK =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss z", Locale.ENGLISH);

  private final Style style;
  private final Locale language;
  private final NextCommand next;
  private final ApprovalRequestText requests;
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

    /** Rewrites the times in a sentence, which are in UTC, for the reader. */
    public String local(String times) {
      return LocalTimes.in(times, zone);
    }
  }

  public RunText(Style style) {
    this.style = style;
    this.language = style.language();
    this.tree = new StepTreeText(style);
    this.next = new NextCommand(language);
    this.requests = new ApprovalRequestText(style, language);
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
  public String approvalRequest(RunView view, OpenApproval request) {
    List<String> lines = new ArrayList<>(requests.lines(view, request));
    new LoopText(style).hint(view).ifPresent(lines::add);
    return String.join("\n", lines) + "\n";
  }

  /** The same without commands, for a caller that says itself how to answer. */
  public String approvalWithoutCommands(RunView view, OpenApproval request) {
    return String.join("\n", requests.withoutCommands(view, request)) + "\n";
  }

  /** The same with the hint of a long loop, for a command that answers the request itself. */
  public String approvalBeingAnswered(RunView view, OpenApproval request) {
    return approvalWithoutCommands(view, request)
        + new LoopText(style).hint(view).map(hint -> hint + "\n").orElse("");
  }

  /** The title, which gives way to the state and the time on a narrow terminal. */
  public String title(RunView view, Instant now, int columns) {
    RunCard card = RunCard.of(view, language, style::local);
    Duration took = Duration.between(view.start().at(), view.progress().ended().orElse(now));
    String state = INDENT + state(card) + INDENT + StepTreeText.span(took);
    String title =
        WrappedText.cut(
            TerminalText.line(card.title()), Math.max(1, columns - WrappedText.width(state)));
    return TerminalColour.BOLD.write(title, style.color()) + state;
  }

  /** What follows the steps of a run that was followed to its end. The outcome comes last. */
  public String result(RunView view) {
    RunCard card = RunCard.of(view, language, style::local);
    List<String> lines = new ArrayList<>(new LoopText(style).lines(view));
    lines.addAll(extras(view, card));
    lines.add("");
    lines.addAll(head(view, card));
    lines.add("");
    lines.addAll(summary(view, card, Optional.empty()));
    return String.join("\n", lines) + "\n";
  }

  /** One open form. */
  public String form(RunView view, OpenForm form) {
    return String.join("\n", new WaitText(style, language).lines(view, form)) + "\n";
  }

  /** One held step with its options. */
  public String held(RunView view, HeldStep held) {
    return String.join("\n", new WaitText(style, language).lines(view, held)) + "\n";
  }

  /** Only the title, and the rows from what is wrong to the next command. */
  public String brief(RunView view) {
    RunCard card = RunCard.of(view, style.language(), times -> LocalTimes.in(times, style.zone()));
    return head(view, card).getFirst()
        + "\n\n"
        + String.join("\n", summary(view, card, Optional.empty()))
        + "\n";
  }

  /** The step tree alone. */
  public String tree(RunView view, Instant now) {
    return String.join("\n", tree.lines(view, now, at -> clock(view, at))) + "\n";
  }

  private String write(RunView view, Optional<List<String>> yours, Instant now) {
    RunCard card = RunCard.of(view, style.language(), times -> LocalTimes.in(times, style.zone()));
    List<String> lines = new ArrayList<>(head(view, card));
    lines.add("");
    lines.addAll(summary(view, card, yours));
    lines.addAll(new LoopText(style).lines(view));
    for (OpenApproval request : view.open().approvals()) {
      lines.add("");
      lines.addAll(requests.lines(view, request));
    }
    for (OpenForm form : view.open().forms()) {
      lines.add("");
      lines.addAll(new WaitText(style, language).lines(view, form));
    }
    for (HeldStep held : view.open().held()) {
      lines.add("");
      lines.addAll(new WaitText(style, language).lines(view, held));
    }
    lines.add("");
    lines.add(TerminalColour.BOLD.write(Text.of("view.steps").in(language), style.color()));
    lines.addAll(tree.lines(view, now, at -> clock(view, at)));
    lines.addAll(extras(view, card));
    return String.join("\n", lines) + "\n";
  }

  private List<String> extras(RunView view, RunCard card) {
    List<String> lines =
        new ArrayList<>(new RunExtrasText(style, language).lines(view, at -> clock(view, at)));
    if (!card.notes().isEmpty()) {
      lines.add("");
      lines.add(TerminalColour.BOLD.write(Text.of("view.notes").in(language), style.color()));
      card.notes().forEach(note -> lines.add(INDENT + TerminalText.line(note)));
    }
    return lines;
  }

  private String state(RunCard card) {
    return ink(card).write("[" + card.status().words() + "]", style.color());
  }

  private List<String> head(RunView view, RunCard card) {
    String times =
        Text.of(
                    "view.started",
                    DAY_AND_CLOCK.format(LocalTimes.at(view.start().at(), style.zone())))
                .in(language)
            + view.progress()
                .ended()
                .map(end ->
                    Text.of(
                            "view.ended",
                            StepTreeText.span(Duration.between(view.start().at(), end)))
                        .in(language))
                .orElse("");
    List<String> lines = new ArrayList<>();
    lines.add(
        TerminalColour.BOLD.write(TerminalText.line(card.title()), style.color())
            + INDENT
            + state(card));
    lines.add(
        Text.of(
                "view.head",
                view.id(),
                view.start().mode().word(),
                TerminalText.line(String.join(" · ", card.startedBy())),
                times)
            .in(language));
    if (!card.agent().isEmpty()) {
      lines.add(TerminalText.line(card.agent()) + " " + TerminalText.line(card.reason()));
    } else if (!card.reason().isEmpty()) {
      lines.add(Text.of("view.reason", TerminalText.line(card.reason())).in(language));
    }
    parameters(view).ifPresent(lines::add);
    view.start()
        .bundle()
        .ifPresent(bundle ->
            lines.add(
                Text.of("view.bundle", TerminalText.line(RunbookVersion.of(bundle).in(language)))
                    .in(language)));
    return lines;
  }

  /**
   * The line of parameters. Omitted in execute mode, where approval requests and changes already
   * name the objects.
   */
  private Optional<String> parameters(RunView view) {
    List<String> given = new ArrayList<>();
    view.start()
        .parameters()
        .forEach((name, value) -> {
          String typed = StartCommandLine.typed(value);
          if (!typed.isEmpty()) {
            given.add(name + "=" + TerminalText.line(typed, LONGEST_PARAMETER));
          }
        });
    return view.start().mode() == Mode.EXECUTE || given.isEmpty()
        ? Optional.empty()
        : Optional.of(Text.of("view.parameters", String.join(" ", given)).in(language));
  }

  private List<String> summary(RunView view, RunCard card, Optional<List<String>> yours) {
    TextColumns table = new TextColumns();
    if (!card.problems().isEmpty()) {
      TerminalColour colour =
          RunFailure.isPast(view) && view.leftOpen().isEmpty()
              ? TerminalColour.PLAIN
              : TerminalColour.BAD;
      table.row(label("view.wrong"), new Cell(TerminalText.line(card.wrong()), colour));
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
        Text.of("view.changed").in(language),
        card.changes().stream()
            .flatMap(it -> Stream.concat(Stream.of(change(view, it)), effects(it)))
            .toList());
    if (view.changeCount() > view.changes().size()) {
      table.row(
          card.changes().isEmpty() ? label("view.changed") : Cell.of(""),
          Cell.of(
              Text.of("view.items.more-changes", view.changeCount() - view.changes().size())
                  .in(language)));
    } else if (view.unchanged()) {
      table.row(label("view.changed"), Cell.of(Text.of("view.changed.nothing").in(language)));
    }
    if (finding.isEmpty() || !FindingCard.tellsResult(view)) {
      table.row(label("view.now"), new Cell(TerminalText.line(card.now(), LONGEST_NOW), ink(card)));
    }
    if (!NextCommand.reaches(view)) {
      return table.lines("", style.color());
    }
    rows(
        table,
        Text.of("view.waiting").in(language),
        card.waits().stream().map(TerminalText::line).toList());
    rows(table, Text.of("view.next").in(language), next.of(view, yours));
    rows(
        table, Text.of("view.next.or").in(language), NextCommand.execution(view).stream().toList());
    return table.lines("", style.color());
  }

  private static void rows(TextColumns table, String label, List<String> lines) {
    for (int i = 0; i < lines.size(); i++) {
      table.row(new Cell(i == 0 ? label : "", TerminalColour.BOLD), Cell.of(lines.get(i)));
    }
  }

  private Cell label(String key) {
    return new Cell(Text.of(key).in(language), TerminalColour.BOLD);
  }

  private static Stream<String> effects(ChangeLine change) {
    return change.effects().stream().map(effect -> INDENT + TerminalText.line(effect));
  }

  private String change(RunView view, ChangeLine change) {
    String at = clock(view, change.at());
    String what = TerminalText.line(change.what());
    String remarks =
        TerminalText.line(
            String.join(Text.of("view.change.between").in(language), change.remarks()));
    return remarks.isEmpty()
        ? at + " " + what
        : Text.of("view.change", at, what, remarks).in(language);
  }

  private String clock(RunView view, Instant at) {
    boolean sameDay =
        at.atZone(style.zone())
            .toLocalDate()
            .equals(view.start().at().atZone(style.zone()).toLocalDate());
    return (sameDay ? CLOCK : DAY_AND_CLOCK).format(LocalTimes.at(at, style.zone()));
  }

  private static TerminalColour ink(RunCard card) {
    return switch (card.status().verdict()) {
      case FIXED -> TerminalColour.GOOD;
      case BUSY -> TerminalColour.BUSY;
      case WAITING, UNVERIFIED, NOT_FIXED -> TerminalColour.WAITING;
      case HELD, STOPPED, FAILED -> TerminalColour.BAD;
      case UNKNOWN -> TerminalColour.PLAIN;
    };
  }
}
