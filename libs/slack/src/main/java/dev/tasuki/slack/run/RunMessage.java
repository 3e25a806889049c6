package dev.tasuki.slack.run;

import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.ChatNotes;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.ShownSteps;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.asked.PreviewCards;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.runs.view.loop.LoopCard;
import dev.tasuki.runs.view.parts.RunProposal;
import dev.tasuki.runs.view.parts.TimedChange;
import dev.tasuki.runs.view.run.ChangeLine;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.runs.view.run.RunCard.Source;
import dev.tasuki.runs.view.run.RunStatus;
import dev.tasuki.runs.view.run.RunStatus.Verdict;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.blockkit.StartOffer;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The one message that a run keeps: what a person wants to know first stands first. */
public final class RunMessage {
  static final int MOST_CHANGES = 4;
  private static final int MOST_PROPOSALS = 3;
  private static final int MOST_GROUPS = 8;
  private static final int MOST_LINES = 100;
  private static final int LONGEST_RESULT = 700;
  private static final int LONGEST_LINE = 250;
  private static final int LONGEST_REASON = 400;
  private static final String INDENT = "\u2003";

  private final Locale language;
  private final Function<RunView, String> pages;

  public RunMessage(Locale language, Function<RunView, String> pages) {
    this.language = language;
    this.pages = pages;
  }

  public SlackMessage of(RunView view) {
    StringBuilder text = new StringBuilder(SlackText.line(title(view), LONGEST_LINE));
    if (PreviewCards.areResultOf(view)) {
      previews(view, false).lossesInALine().ifPresent(line -> text.append('\n').append(line));
    }
    for (String line : summary(view, 0, RunMessage::brief)) {
      if (text.length() + line.length() < SlackMessage.LONGEST_TEXT) {
        text.append('\n').append(line);
      }
    }
    return SlackMessage.of(text.toString(), blocks(view));
  }

  private static List<String> brief(FindingLines finding) {
    return FindingLines.markup(finding.brief());
  }

  public List<Block> blocks(RunView view) {
    List<Block> blocks = new ArrayList<>();
    blocks.add(Block.Header.of(title(view)));
    blocks.addAll(Lines.sections(summary(view, MOST_CHANGES, RunMessage::brief)));
    List<Block> last = new ArrayList<>(buttons(view, "chat.button.details"));
    last.add(Block.Context.of(smallPrint(view)));
    if (PreviewCards.areResultOf(view)) {
      PreviewBlocks previews = previews(view, false);
      previews.losses().ifPresent(losses -> blocks.add(1, losses));
      int free = SlackMessage.LONGEST_BLOCKS - SlackMessage.length(last);
      blocks.addAll(previews.cards((free - SlackMessage.length(blocks)) / 2));
    }
    blocks.addAll(last);
    return blocks;
  }

  private PreviewBlocks previews(RunView view, boolean inWindow) {
    return new PreviewBlocks(
        PreviewCards.ofSteps(view, language), view, pages.apply(view), language, inWindow);
  }

  /** What is behind the button "Details": also the rest of the finding, parameters and steps. */
  public List<Block> details(RunView view) {
    List<Block> blocks = new ArrayList<>();
    blocks.add(Block.Header.of(title(view)));
    blocks.addAll(Lines.sections(summary(view, MOST_LINES, FindingLines::whole)));
    Lines.section(
            view.start().parameters().entrySet().stream()
                .map(given ->
                    SlackText.code(
                        given.getKey() + "=" + DurationText.asWritten(given.getValue().toString()),
                        LONGEST_LINE))
                .toList(),
            language)
        .ifPresent(blocks::add);
    PreviewBlocks previews = previews(view, true);
    previews.losses().ifPresent(blocks::add);
    blocks.addAll(previews.cards(SlackMessage.LONGEST_BLOCKS));
    List<String> steps = steps(view);
    blocks.addAll(Lines.sections(steps.stream().limit(MOST_LINES).toList()));
    if (steps.size() > MOST_LINES) {
      blocks.add(
          Block.Context.of(
              Text.of("chat.more", Integer.toString(steps.size() - MOST_LINES)).in(language)));
    }
    blocks.addAll(buttons(view, "chat.button.refresh"));
    blocks.add(Block.Context.of(smallPrint(view)));
    return blocks;
  }

  private String title(RunView view) {
    RunCard card = RunCard.of(view, language);
    String title =
        Text.of(
                "chat.run.title",
                symbol(view.state(), card.status()),
                ShortText.of(card.title(), 80),
                card.target(),
                card.status().words())
            .in(language);
    return card.mode().isEmpty()
        ? title
        : Text.of("chat.run.title.mode", title, card.mode()).in(language);
  }

  private List<String> summary(
      RunView view, int mostChanges, Function<FindingLines, List<String>> layout) {
    RunCard card = RunCard.of(view, language);
    Optional<FindingLines> finding = FindingLines.of(view, language);
    List<String> lines = new ArrayList<>();
    String wrong =
        finding.isPresent() ? card.wrong(Source.RESULT, Source.ALERT) : card.wrong(Source.RESULT);
    if (!wrong.isEmpty()) {
      String key =
          card.status().verdict() == Verdict.FIXED || view.isNeedlessFix()
              ? "chat.run.was-wrong"
              : "chat.run.wrong";
      lines.add(Text.of(key, SlackText.said(wrong, LONGEST_LINE)).in(language));
    }
    finding.map(layout).ifPresent(lines::addAll);
    // An alert's proposal is a command that works only here.
    if (!card.reason().isEmpty() || (view.start().alert().isPresent() && hasOwnReason(view))) {
      lines.add(reason(view, language, LONGEST_REASON));
    }
    boolean diagnosed = view.start().mode() == Mode.DIAGNOSE && view.state() == RunState.DONE;
    LoopCard.of(view, language, UnaryOperator.identity()).forEach(loop -> addLoop(loop, lines));
    if (!diagnosed || !view.unchanged()) {
      lines.addAll(changes(view, language, mostChanges));
    }
    if (finding.isPresent() && FindingCard.tellsResult(view)) {
      return lines;
    }
    List<String> waits =
        card.waits().stream().map(it -> SlackText.said(it, LONGEST_REASON)).toList();
    boolean works = view.state() == RunState.RUNNING && view.open().approvals().isEmpty();
    if (waits.isEmpty() || view.state() == RunState.PAUSED || works) {
      lines.add(
          view.state().ended() && view.leftOpen().isPresent() ? 0 : lines.size(),
          Text.of(view.state().ended() ? "chat.run.result" : "chat.run.now", now(view, language))
              .in(language));
    }
    lines.addAll(
        Lines.first(
            waits.stream().map(wait -> Text.of("chat.run.waiting", wait).in(language)).toList(),
            2,
            language));
    return lines;
  }

  private static void addLoop(LoopCard loop, List<String> lines) {
    lines.add("*" + SlackText.line(loop.title(), 100) + ":* " + loop.counts());
    loop.rows().stream()
        .filter(row -> row.state() != ItemState.WAITING)
        .limit(MOST_GROUPS)
        .forEach(row -> lines.add(INDENT + "• " + SlackText.line(row.plain(), LONGEST_LINE)));
  }

  /** A heading, and a line for each of the newest changes with what can become of it. */
  public static List<String> changes(RunView view, Locale language, int mostChanges) {
    List<String> lines = new ArrayList<>();
    lines.add(
        Text.of(
                view.state().ended() ? "chat.run.changes" : "chat.run.changed",
                view.unchanged() ? Text.of("chat.nothing").in(language) : "")
            .in(language));
    int hidden = Math.max(0, view.changes().size() - mostChanges);
    if (hidden > 0) {
      lines.add(INDENT + Text.of("chat.more.before", Integer.toString(hidden)).in(language));
    }
    RunCard.of(view, language).changes().stream()
        .skip(hidden)
        .map(change -> change(change) + (view.state().ended() ? effects(change) : ""))
        .forEach(lines::add);
    if (view.changeCount() > view.changes().size()) {
      lines.add(
          INDENT
              + Text.of("view.items.more-changes", view.changeCount() - view.changes().size())
                  .in(language));
    }
    return lines;
  }

  /** What the run does now, or its result; without the state in front, which the title has. */
  public static String now(RunView view, Locale language) {
    RunCard card = RunCard.of(view, language);
    return SlackText.said(view.state().ended() ? card.result() : card.now(), LONGEST_RESULT);
  }

  private List<Block> buttons(RunView view, String details) {
    List<FixOffer> offers = RunCard.of(view, language).offers();
    List<Block.Button> buttons = new ArrayList<>();

    buttons.add(button(view, details, RunButtons.DETAILS));
    if (OneOff.is(view.runbook())) {
      buttons.add(button(view, "view.one-off.next", RunButtons.NEXT_COMMAND));
    }
    view.open().timed().ifPresent(timed -> buttons.addAll(buttons(view, timed)));
    if (!view.state().ended()) {
      buttons.add(
          view.state() == RunState.PAUSED
              ? button(view, "chat.button.resume", RunButtons.RESUME)
              : button(view, "chat.button.pause", RunButtons.PAUSE));
      buttons.add(button(view, "chat.button.stop", RunButtons.STOP));
    } else if (view.offersRerun()) {
      buttons.add(button(view, "view.items.rerun", RunButtons.RERUN));
    }
    List<Block> proposals =
        view.state().ended()
            ? offers.stream().map(offer -> FixReference.block(view.id(), offer)).toList()
            : view.results().proposals().stream().map(next -> proposal(view, next)).toList();
    List<Block> blocks = new ArrayList<>(Lines.firstBlocks(proposals, MOST_PROPOSALS, language));
    // The message of an ended run is not updated when the settings change.
    if (offers.stream().anyMatch(offer -> offer.unavailable().isPresent())) {
      blocks.add(
          Block.Context.of(Text.of("fix.check-again", Text.of(details).in(language)).in(language)));
    }
    blocks.add(new Block.Actions("run:" + view.state().word(), buttons));
    return blocks;
  }

  private List<Block.Button> buttons(RunView view, TimedChange timed) {
    return timed.ways().stream()
        .map(way ->
            Block.Button.of(
                Text.of("asked.button.way." + way.word()).in(language),
                RunButtons.way(way.word()),
                StepReference.text(view, timed.path(), timed.revision())))
        .toList();
  }

  /** What a run proposes while it goes on is no fix yet, and opens the form. */
  private Block proposal(RunView view, RunProposal next) {
    Optional<String> target = Optional.of(view.target()).filter(Target::isPlace).map(Target::name);
    return Block.Row.of(
        Text.of("chat.run.proposal", SlackText.code(next.runbook(), 100)).in(language),
        new StartOffer(next.runbook(), target, next.parameters(), view.reasonForExecution())
            .button(Text.of("chat.button.start").in(language)));
  }

  private Block.Button button(RunView view, String label, String action) {
    return Block.Button.of(Text.of(label).in(language), action, view.id());
  }

  /** The approvers of all changes stand once in the small print. */
  private static String change(ChangeLine change) {
    String doubt = change.doubt().isEmpty() ? "" : " — " + change.doubt();
    String undo = change.undo().isEmpty() ? "" : " (" + change.undo() + ")";
    return INDENT + "• " + SlackText.line(change.what(), 150) + doubt + undo;
  }

  private static String effects(ChangeLine change) {
    String effects = String.join("; ", change.effects()).replace(":; ", ": ");
    return effects.isEmpty() ? "" : " — " + SlackText.said(effects, LONGEST_LINE);
  }

  private List<String> steps(RunView view) {
    List<String> lines = new ArrayList<>();
    for (StepHeading heading : ShownSteps.of(view, language, UnaryOperator.identity())) {
      StepView step = heading.step();
      String said = StepTitles.of(view).in(step.detailInWords()).in(language);
      String detail = said.isEmpty() ? "" : " — " + SlackText.said(said, 120);
      lines.add(
          INDENT.repeat(Math.min(heading.depth(), 6))
              + symbol(step.state())
              + " "
              + SlackText.line(heading.text(), 120)
              + detail);
    }
    return lines;
  }

  /** Whether its reason says more than the name of its alert. */
  static boolean hasOwnReason(RunView view) {
    return !RunCard.of(view, Locale.ENGLISH).reason().isEmpty();
  }

  static List<String> askedBy(RunView view, Locale language) {
    return RunCard.of(view, language).startedBy().stream()
        .map(it -> SlackText.line(it, 150))
        .toList();
  }

  /** An agent's is marked, since a model may have taken it from a log or an alert. */
  static String reason(RunView view, Locale language, int longest) {
    RunCard card = RunCard.of(view, language);
    return card.agent().isEmpty()
        ? Text.of("chat.run.reason", SlackText.line(view.start().reason(), longest)).in(language)
        : "*"
            + SlackText.line(card.agent(), 200)
            + "* "
            + SlackText.code(view.start().reason(), longest);
  }

  private List<String> smallPrint(RunView view) {
    List<String> parts = new ArrayList<>();
    parts.add(SlackText.code(view.id(), LONGEST_LINE));
    parts.add(SlackText.link(pages.apply(view), Text.of("chat.run.open").in(language)));
    parts.addAll(askedBy(view, language));
    List<String> approvers =
        view.changes().stream().flatMap(change -> change.approvedBy().stream()).distinct().toList();
    if (!approvers.isEmpty()) {
      parts.add(
          Text.of("chat.run.approvers", SlackText.line(String.join(", ", approvers), 100))
              .in(language));
    }
    parts.add(Text.of("chat.run.started", SlackText.date(view.start().at())).in(language));
    RunView told =
        view.withNotes(
            view.progress().noteTexts().stream().filter(it -> !ChatNotes.isFailure(it)).toList());
    List<String> notes =
        RunCard.of(told, language).notes().stream()
            .map(it -> SlackText.said(it, LONGEST_LINE))
            .toList();
    parts.addAll(Lines.first(notes, 3, language));
    return parts;
  }

  private static String symbol(RunState state, RunStatus status) {
    return switch (status.verdict()) {
      case FIXED -> "●";
      case UNVERIFIED, NOT_FIXED, UNKNOWN -> state == RunState.HANDED_OVER ? "→" : "○";
      case BUSY -> state == RunState.UNDOING ? "↶" : "◐";
      case WAITING -> state == RunState.PAUSED ? "‖" : "◔";
      case HELD -> "‖";
      case STOPPED, FAILED -> "✕";
    };
  }

  private static String symbol(StepState state) {
    return switch (state) {
      case PENDING -> "○";
      case WAITING -> "◔";
      case RUNNING -> "◐";
      case DONE -> "●";
      case SKIPPED -> "◌";
      case FAILED, TIMED_OUT, DENIED -> "✕";
      case UNKNOWN -> "?";
      case HELD -> "‖";
      case NOT_RUN -> "–";
    };
  }
}
