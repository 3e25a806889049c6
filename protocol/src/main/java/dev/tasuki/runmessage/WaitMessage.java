package dev.tasuki.runmessage;

import dev.tasuki.blockkit.Block;
import dev.tasuki.blockkit.Lines;
import dev.tasuki.blockkit.SlackMessage;
import dev.tasuki.blockkit.SlackText;
import dev.tasuki.message.Messages;
import dev.tasuki.message.Sentences;
import dev.tasuki.run.NowText;
import dev.tasuki.run.RunView;
import dev.tasuki.run.StepView;
import dev.tasuki.run.Stopped;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Calls people to a run that stands still: what happened, and what lets it go on. */
public final class WaitMessage {
  private static final int LONGEST = 300;

  private final Messages messages;
  private final Locale language;
  private final Surroundings around;

  public WaitMessage(Messages messages, Locale language, Surroundings around) {
    this.messages = messages;
    this.language = language;
    this.around = around;
  }

  /**
   * The message.
   *
   * @param reminder 0 for the first
   * @param paged what became of the call to the groups behind those who have not acted; empty where
   *     they were not called
   */
  public SlackMessage of(RunView view, Wait wait, int reminder, String paged) {
    List<String> lines = new ArrayList<>();
    String called = called(view, wait);
    String title =
        messages.text(
            "wait." + kind(wait),
            SlackText.line(view.title(), LONGEST),
            SlackText.line(view.target().name(), LONGEST));
    if (reminder > 0) {
      wait.since()
          .ifPresent(since -> lines.add(messages.text("wait.still", SlackText.date(since))));
    }
    String link = SlackText.link(around.pages().apply(view.id()), messages.text("run.open"));
    lines.add((called.isEmpty() ? title : title + " " + called) + " · " + link);
    lines.addAll(why(view, wait));
    if (!paged.isEmpty()) {
      lines.add(paged);
    }
    return SlackMessage.of(title, Lines.section(lines, messages).stream().toList());
  }

  /** What remains of the message once nobody is waited for there. */
  public SlackMessage over(RunView view) {
    String text =
        messages.text(
            "wait.over",
            SlackText.line(view.title(), LONGEST),
            SlackText.line(view.target().name(), LONGEST),
            SlackText.said(NowText.of(view, language), LONGEST));
    return SlackMessage.of(text, List.of(Block.Section.of(text)));
  }

  private static String kind(Wait wait) {
    return switch (wait) {
      case Wait.Order order -> Stopped.frozen(order.held()) ? "frozen" : "held";
      case Wait.Answer _ -> "form";
      case Wait.Resume _ -> "paused";
    };
  }

  private String called(RunView view, Wait wait) {
    return switch (wait) {
      // It goes on by itself.
      case Wait.Order order when Stopped.frozen(order.held()) -> "";
      case Wait.Order _, Wait.Resume _ -> around.mentions().ordering(view);
      case Wait.Answer answer -> around.mentions().answering(answer.form());
    };
  }

  private List<String> why(RunView view, Wait wait) {
    return switch (wait) {
      case Wait.Order order -> held(view, order.held());
      case Wait.Answer answer ->
          List.of(
              messages.text("wait.asked", SlackText.line(answer.form().text(), LONGEST)),
              messages.text(
                  "wait.command", SlackText.code(RunMessage.answer(view, answer.form()), LONGEST)));
      case Wait.Resume _ ->
          List.of(
              messages.text("wait.why", SlackText.said(NowText.of(view, language), LONGEST)),
              messages.text(
                  "wait.command",
                  SlackText.code(Stopped.resume(view).orElse("tasuki freezes"), LONGEST)));
    };
  }

  private List<String> held(RunView view, RunView.Held held) {
    List<String> lines = new ArrayList<>();
    lines.add(messages.text("wait.step", SlackText.line(title(view, held), LONGEST)));
    lines.add(
        messages.text("wait.why", SlackText.said(Sentences.in(held.why(), language), 2 * LONGEST)));
    if (held.unknown()) {
      lines.add(messages.text("wait.unknown"));
    }
    List<String> commands = new ArrayList<>();
    for (String way : held.ways()) {
      String command = SlackText.code(Stopped.command(view, held, way), LONGEST);
      commands.add("• " + messages.text(meaning(held, way), command));
    }
    if (!commands.isEmpty()) {
      lines.add(messages.text("wait.ways"));
      lines.addAll(commands);
    }
    return lines;
  }

  /** Of what nobody knows, some ways on say what happened. */
  private static String meaning(RunView.Held held, String way) {
    return switch (way) {
      case "retry", "skip", "done" -> (held.unknown() ? "wait.way.unknown." : "wait.way.") + way;
      default -> "wait.way." + way;
    };
  }

  private static String title(RunView view, RunView.Held held) {
    return view.steps().stream()
        .filter(step -> step.path().equals(held.path()) && !step.title().isEmpty())
        .map(StepView::title)
        .findFirst()
        .orElse(held.path());
  }
}
