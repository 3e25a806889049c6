package dev.tasuki.slack.run;

import dev.tasuki.record.Mode;
import dev.tasuki.record.Target;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.view.ChatNotes;
import dev.tasuki.runs.view.NowText;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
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
    return SlackMessage.of(
        SlackText.line(title(view), LONGEST_LINE) + "\n" + String.join("\n", summary(view, 0)),
        blocks(view));
  }

  public List<Block> blocks(RunView view) {
    List<Block> blocks = new ArrayList<>();
    blocks.add(Block.Header.of(title(view)));
    blocks.addAll(Lines.sections(summary(view, MOST_CHANGES)));
    blocks.addAll(buttons(view, "button.details"));
    blocks.add(Block.Context.of(smallPrint(view)));
    return blocks;
  }

  /** What is behind the button "Details": also parameters and steps. */
  public List<Block> details(RunView view) {
    List<Block> blocks = new ArrayList<>();
    blocks.add(Block.Header.of(title(view)));
    blocks.addAll(Lines.sections(summary(view, MOST_LINES)));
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
            view.unverified() ? "○" : symbol(view.state()),
            ShortText.of(view.title(), 80),
            view.target().name(),
            messages.text("state." + view.shownState()));
    return view.mode() == Mode.EXECUTE
        ? title
        : messages.text("run.title." + view.mode().word(), title);
  }

  private List<String> summary(RunView view, int mostChanges) {
    List<String> lines = new ArrayList<>();
    boolean inResult = view.state().ended() && view.result().english().startsWith(view.wrong());
    if (!view.wrong().isEmpty() && !inResult) {
      lines.add(
          messages.text(
              view.state() == RunState.DONE && view.mode() == Mode.EXECUTE && !view.unverified()
                  ? "run.was-wrong"
                  : "run.wrong",
              said(view.wrongText(), LONGEST_LINE)));
    }
    if (!view.reason().isEmpty()) {
      lines.add(reason(view, messages, LONGEST_REASON));
    }
    lines.addAll(changes(view, messages, mostChanges));
    List<String> waits = view.state().ended() ? List.of() : waitingFor(view);
    if (waits.isEmpty() || view.state() == RunState.PAUSED || view.state() == RunState.RUNNING) {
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
              "waiting.question",
              SlackText.line(Policies.needed(question, messages), 100),
              SlackText.line(question.ask(), 120)));
    }
    for (RunView.Form form : view.forms()) {
      whom.add(
          messages.text(
              "waiting.form",
              SlackText.line(String.join(", ", form.who()), 100),
              SlackText.line(form.text(), 120)));
    }
    for (RunView.Held held : view.held()) {
      whom.add(
          messages.text(
              Stopped.frozen(held) ? "waiting.frozen" : "waiting.held",
              SlackText.line(WaitMessage.title(view, held.path()), 100)));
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
    List<Block.Button> buttons = new ArrayList<>();
    if (view.state().ended()
        && view.mode() != Mode.EXECUTE
        && (view.state() == RunState.DONE
            || view.alert().filter(AlertOrigin::proposed).isPresent())) {
      buttons.add(button(view, "button.execute", RunButtons.EXECUTE).primary());
    }
    buttons.add(button(view, details, RunButtons.DETAILS));
    if (!view.state().ended()) {
      buttons.add(
          view.state() == RunState.PAUSED
              ? button(view, "button.resume", RunButtons.RESUME)
              : button(view, "button.pause", RunButtons.PAUSE));
      buttons.add(button(view, "button.stop", RunButtons.STOP));
    }
    List<Block> proposals = view.proposals().stream().map(next -> proposal(view, next)).toList();
    List<Block> blocks = new ArrayList<>(Lines.firstBlocks(proposals, MOST_PROPOSALS, messages));
    blocks.add(new Block.Actions("run:" + view.state().word(), buttons));
    return blocks;
  }

  private Block proposal(RunView view, RunView.Proposal next) {
    Optional<String> target = Optional.of(view.target()).filter(Target::isPlace).map(Target::name);
    return Block.Row.of(
        messages.text("run.proposal", SlackText.code(next.runbook(), 100)),
        new StartOffer(next.runbook(), target, next.parameters(), view.reasonForExecution())
            .button(messages.text("button.start")));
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
    for (StepView step :
        StepView.folded(view.steps()).stream().filter(step -> !step.quiet()).toList()) {
      String detail = step.detail().isEmpty() ? "" : " — " + said(step.detailText(), 120);
      lines.add(
          INDENT.repeat(Math.min(step.depth(), 6))
              + symbol(step.state())
              + " "
              + SlackText.line(step.title().isEmpty() ? step.path() : step.title(), 120)
              + detail);
    }
    return lines;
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
  static String requester(RunView view, Messages messages) {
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
    parts.add(messages.text("run.requester", requester(view, messages)));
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

  private static String symbol(RunState state) {
    return switch (state) {
      case RUNNING -> "◐";
      case WAITING -> "◔";
      case HELD, PAUSED -> "‖";
      case UNDOING -> "↶";
      case DONE, NO_ACTION, HANDED_OVER -> "●";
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
