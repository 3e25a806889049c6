package dev.tasuki.slack.run;

import dev.tasuki.record.Mode;
import dev.tasuki.record.Target;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.view.ChatNotes;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.NowText;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.Stopped;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.blockkit.StartOffer;
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** The one message that a run keeps: what a person wants to know first stands first. */
public final class RunMessage {
  static final int MOST_CHANGES = 4;
  private static final int MOST_PROPOSALS = 3;
  private static final int MOST_LINES = 100;
  private static final int LONGEST_RESULT = 700;
  private static final int LONGEST_LINE = 250;
  private static final int LONGEST_REASON = 400;
  private static final String INDENT = "\u2003";

  private final Messages messages;
  private final Locale language;
  private final Function<RunView, String> pages;

  public RunMessage(Messages messages, Locale language, Function<RunView, String> pages) {
    this.messages = messages;
    this.language = language;
    this.pages = pages;
  }

  public SlackMessage of(RunView view) {
    StringBuilder text = new StringBuilder(SlackText.line(title(view), LONGEST_LINE));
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
    blocks.addAll(buttons(view, "button.details"));
    blocks.add(Block.Context.of(smallPrint(view)));
    return blocks;
  }

  /** What is behind the button "Details": also the rest of the finding, parameters and steps. */
  public List<Block> details(RunView view) {
    List<Block> blocks = new ArrayList<>();
    blocks.add(Block.Header.of(title(view)));
    blocks.addAll(Lines.sections(summary(view, MOST_LINES, FindingLines::whole)));
    Lines.section(
            view.parameters().entrySet().stream()
                .map(given -> SlackText.code(given.getKey() + "=" + given.getValue(), LONGEST_LINE))
                .toList(),
            messages)
        .ifPresent(blocks::add);
    List<String> steps = steps(view);
    blocks.addAll(Lines.sections(steps.stream().limit(MOST_LINES).toList()));
    if (steps.size() > MOST_LINES) {
      blocks.add(
          Block.Context.of(messages.text("more", Integer.toString(steps.size() - MOST_LINES))));
    }
    blocks.addAll(buttons(view, "button.refresh"));
    blocks.add(Block.Context.of(smallPrint(view)));
    return blocks;
  }

  private String title(RunView view) {
    String title =
        messages.text(
            "run.title",
            symbol(view),
            ShortText.of(view.title(), 80),
            view.target().name(),
            state(view, messages));
    return view.mode() == Mode.EXECUTE || isDiagnosed(view)
        ? title
        : messages.text("run.title." + view.mode().word(), title);
  }

  /** A diagnosis that is done has fixed nothing, so it is not called done. */
  public static String state(RunView view, Messages messages) {
    return messages.text(isDiagnosed(view) ? "run.diagnosed" : "state." + view.shownState());
  }

  private static boolean isDiagnosed(RunView view) {
    return view.mode() == Mode.DIAGNOSE && view.state() == RunState.DONE;
  }

  private List<String> summary(
      RunView view, int mostChanges, Function<FindingLines, List<String>> layout) {
    Optional<FindingLines> finding = FindingLines.of(view, messages);
    List<String> lines = new ArrayList<>();
    boolean inResult = view.state().ended() && view.result().english().startsWith(view.wrong());
    if (!view.wrong().isEmpty()
        && !inResult
        && finding.filter(FindingLines::tellWhatIsWrong).isEmpty()) {
      lines.add(
          messages.text(
              view.state() == RunState.DONE && view.mode() == Mode.EXECUTE && !view.unverified()
                  ? "run.was-wrong"
                  : "run.wrong",
              said(view.wrongText(), LONGEST_LINE)));
    }
    finding.map(layout).ifPresent(lines::addAll);
    if (finding.isPresent() ? hasOwnReason(view) : !view.reason().isEmpty()) {
      lines.add(reason(view, messages, LONGEST_REASON));
    }
    if (!isDiagnosed(view) || !view.changes().isEmpty()) {
      lines.addAll(changes(view, messages, mostChanges));
    }
    if (finding.isPresent() && FindingCard.tellsResult(view)) {
      return lines;
    }
    List<String> waits = view.state().ended() ? List.of() : waitingFor(view);
    boolean works = view.state() == RunState.RUNNING && view.questions().isEmpty();
    if (waits.isEmpty() || view.state() == RunState.PAUSED || works) {
      lines.add(
          messages.text(view.state().ended() ? "run.result" : "run.now", now(view, messages)));
    }
    lines.addAll(
        Lines.first(
            waits.stream().map(wait -> messages.text("run.waiting", wait)).toList(), 2, messages));
    return lines;
  }

  /** A heading, and a line for each of the newest changes with what can become of it. */
  public static List<String> changes(RunView view, Messages messages, int mostChanges) {
    List<String> lines = new ArrayList<>();
    lines.add(
        messages.text(
            view.state().ended() ? "run.changes" : "run.changed",
            view.changes().isEmpty() ? messages.text("nothing") : ""));
    int hidden = Math.max(0, view.changes().size() - mostChanges);
    if (hidden > 0) {
      lines.add(INDENT + messages.text("more.before", Integer.toString(hidden)));
    }
    view.changes().stream().skip(hidden).map(one -> change(one, messages)).forEach(lines::add);
    return lines;
  }

  /** What the run does now, or its result; without the state in front, which the title has. */
  public static String now(RunView view, Messages messages) {
    Locale language = messages.language();
    return SlackText.said(
        view.state().ended() ? view.result().in(language) : NowText.of(view, language),
        LONGEST_RESULT);
  }

  private List<String> waitingFor(RunView view) {
    List<String> whom = new ArrayList<>();
    for (RunView.Question question : view.questions()) {
      whom.add(
          messages.text(
              "waiting.question", SlackText.line(Policies.needed(question, messages), 100)));
    }
    for (RunView.Form form : view.forms()) {
      whom.add(messages.text("waiting.form", SlackText.line(String.join(", ", form.who()), 100)));
    }
    for (RunView.Held held : view.held()) {
      whom.add(
          messages.text(
              Stopped.frozen(held) ? "waiting.frozen" : "waiting.held",
              SlackText.line(StepHeading.named(view, held.path(), language), 100)));
    }
    view.locks().stream().filter(lock -> !lock.held()).map(this::queued).forEach(whom::add);
    return whom;
  }

  private String queued(RunView.Lock lock) {
    String key = SlackText.line(lock.key(), 200);
    return lock.holder()
        .filter(_ -> lock.place() > 0)
        .map(
            holder ->
                messages.text(
                    "waiting.lock",
                    key,
                    Integer.toString(lock.place()),
                    SlackText.code(holder, LONGEST_LINE)))
        .orElseGet(() -> messages.text("waiting.lock.asked", key));
  }

  private List<Block> buttons(RunView view, String details) {
    List<FixOffer> offers = FixOffer.of(view);
    List<Block.Button> buttons = new ArrayList<>();
    // The alert has proposed its runbook, even if the diagnosis has found nothing to do.
    if (offers.isEmpty()
        && view.state().ended()
        && view.mode() != Mode.EXECUTE
        && view.alert().filter(AlertOrigin::proposed).isPresent()) {
      buttons.add(button(view, "button.execute", RunButtons.EXECUTE));
    }
    buttons.add(button(view, details, RunButtons.DETAILS));
    if (!view.state().ended()) {
      buttons.add(
          view.state() == RunState.PAUSED
              ? button(view, "button.resume", RunButtons.RESUME)
              : button(view, "button.pause", RunButtons.PAUSE));
      buttons.add(button(view, "button.stop", RunButtons.STOP));
    }
    List<Block> proposals =
        view.state().ended()
            ? offers.stream()
                .map(
                    offer ->
                        new FixReference(view.id(), offer.number())
                            .button(label(view, offer, messages)))
                .toList()
            : view.proposals().stream().map(next -> proposal(view, next)).toList();
    List<Block> blocks = new ArrayList<>(Lines.firstBlocks(proposals, MOST_PROPOSALS, messages));
    blocks.add(new Block.Actions("run:" + view.state().word(), buttons));
    return blocks;
  }

  /** What a run proposes while it goes on is no fix yet, and opens the form. */
  private Block proposal(RunView view, RunView.Proposal next) {
    Optional<String> target = Optional.of(view.target()).filter(Target::isPlace).map(Target::name);
    return Block.Row.of(
        messages.text("run.proposal", SlackText.code(next.runbook(), 100)),
        new StartOffer(next.runbook(), target, next.parameters(), view.reasonForExecution())
            .button(messages.text("button.start")));
  }

  /** What an offer is called. A worker knows no runbook but that of the run. */
  public static String label(RunView view, FixOffer offer, Messages messages) {
    return offer
        .title()
        .orElseGet(
            () ->
                offer.runbook().equals(view.runbook())
                    ? messages.text("fix.own", view.title())
                    : messages.text("fix.other", offer.runbook()));
  }

  private Block.Button button(RunView view, String label, String action) {
    return Block.Button.of(messages.text(label), action, view.id());
  }

  private String said(Text text, int max) {
    return SlackText.said(text.in(language), max);
  }

  private static String change(RunView.Change change, Messages messages) {
    String what = SlackText.line(change.what(), 150);
    String undo = messages.text("undo." + change.undo().word());
    return INDENT
        + "• "
        + (change.certain() ? what : messages.text("change.uncertain", what))
        + " ("
        + undo
        + ")";
  }

  private List<String> steps(RunView view) {
    List<String> lines = new ArrayList<>();
    for (StepHeading heading : StepHeading.of(view.steps(), language)) {
      StepView step = heading.step();
      String detail = step.detailInWords().isEmpty() ? "" : " — " + said(step.detailInWords(), 120);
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
    return !view.reason().isEmpty()
        && view.alert().filter(alert -> alert.name().equals(view.reason())).isEmpty();
  }

  /** Who has opened a fix, and who counts as the requester unless that is the same member. */
  static List<String> askedBy(RunView view, Messages messages) {
    Optional<String> opener = view.origin().map(origin -> origin.openedBy().name());
    List<String> parts = new ArrayList<>();
    opener.ifPresent(name -> parts.add(messages.text("run.opener", SlackText.line(name, 100))));
    if (!opener.equals(Optional.of(view.requester().name()))) {
      parts.add(messages.text("run.requester", requester(view, messages)));
    }
    return parts;
  }

  /** An agent's is marked, since a model may have taken it from a log or an alert. */
  static String reason(RunView view, Messages messages, int longest) {
    return view.agent()
        .map(
            agent ->
                messages.text(
                    "run.agent",
                    SlackText.line(agent, 100),
                    SlackText.code(view.reason(), longest)))
        .orElseGet(() -> messages.text("run.reason", SlackText.line(view.reason(), longest)));
  }

  /** A user by name. An alert or a schedule is named as what it is. */
  private static String requester(RunView view, Messages messages) {
    String name = view.requester().name();
    String[] parts = name.split(":", 2);
    return parts.length == 2 && List.of("alert", "schedule").contains(parts[0])
        ? messages.text("requester." + parts[0], SlackText.line(parts[1], 100))
        : SlackText.line(name, 100);
  }

  private List<String> smallPrint(RunView view) {
    List<String> parts = new ArrayList<>();
    parts.add(SlackText.code(view.id(), LONGEST_LINE));
    parts.add(SlackText.link(pages.apply(view), messages.text("run.open")));
    parts.addAll(askedBy(view, messages));
    List<String> approvers =
        view.changes().stream().flatMap(change -> change.approvedBy().stream()).distinct().toList();
    if (!approvers.isEmpty()) {
      parts.add(messages.text("run.approvers", SlackText.line(String.join(", ", approvers), 100)));
    }
    parts.add(messages.text("run.started", SlackText.date(view.started())));
    List<String> notes =
        view.noteTexts().stream()
            .filter(note -> !ChatNotes.isFailure(note))
            .map(n -> said(n, LONGEST_LINE))
            .toList();
    parts.addAll(Lines.first(notes, 3, messages));
    return parts;
  }

  /** Only a run that has carried out its runbook gets the full circle of a success. */
  private static String symbol(RunView view) {
    return switch (view.state()) {
      case RUNNING -> "◐";
      case WAITING -> "◔";
      case HELD, PAUSED -> "‖";
      case UNDOING -> "↶";
      case DONE -> view.mode() == Mode.EXECUTE && !view.unverified() ? "●" : "○";
      case NO_ACTION -> "○";
      case HANDED_OVER -> "→";
      case REFUSED, FAILED, DENIED, ABORTED, TERMINATED, TIMED_OUT -> "✕";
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
