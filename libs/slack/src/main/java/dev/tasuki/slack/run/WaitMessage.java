package dev.tasuki.slack.run;

import dev.tasuki.runs.view.NowText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.Stopped;
import dev.tasuki.runs.view.asked.AskedCard;
import dev.tasuki.runs.view.asked.CardRow;
import dev.tasuki.runs.view.asked.FormCard;
import dev.tasuki.runs.view.asked.HeldCard;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** The message that notifies responders of a blocked run: what happened, and how to continue. */
public final class WaitMessage {
  private static final int LONGEST = 300;

  private final Locale language;
  private final MessageContext around;

  public WaitMessage(Locale language, MessageContext around) {
    this.language = language;
    this.around = around;
  }

  /**
   * Builds the message.
   *
   * @param reminder 0 for the first message
   * @param paged the result of paging the escalation groups; empty if they were not paged
   */
  public SlackMessage of(RunView view, Wait wait, int reminder, String paged) {
    List<String> lines = new ArrayList<>();
    String called = called(view, wait);
    String title =
        Text.of(
                "chat.wait." + kind(wait),
                SlackText.line(view.title(), LONGEST),
                SlackText.line(view.target().withEnvironment(), LONGEST))
            .in(language);
    if (reminder > 0) {
      wait.since()
          .ifPresent(
              since -> lines.add(Text.of("chat.wait.still", SlackText.date(since)).in(language)));
    }
    lines.add(called.isEmpty() ? title : title + " " + called);
    lines.addAll(why(view, wait, false));
    if (wait instanceof Wait.Order) {
      lines.addAll(RunMessage.changes(view, language, RunMessage.MOST_CHANGES));
    }
    if (!paged.isEmpty()) {
      lines.add(paged);
    }
    return SlackMessage.of(title + " " + called, blocks(view, wait, lines));
  }

  /** The same for a window, in which nobody is called. */
  public List<Block> details(RunView view, Wait wait) {
    return blocks(view, wait, why(view, wait, true));
  }

  private List<Block> blocks(RunView view, Wait wait, List<String> lines) {
    List<Block> blocks = new ArrayList<>(Lines.sections(lines));
    List<Block.Button> buttons =
        switch (wait) {
          case Wait.Order(var held) ->
              held.wayWords().stream()
                  .map(way ->
                      Block.Button.of(
                          HeldCard.Way.of(view, held, way, language).label(),
                          RunButtons.way(way),
                          StepReference.text(view, held.path(), held.revision())))
                  .toList();
          case Wait.Answer(var form) ->
              List.of(
                  Block.Button.of(
                          Text.of("chat.button.answer").in(language),
                          RunButtons.ANSWER,
                          StepReference.text(view, form.path(), form.revision()))
                      .primary());
          case Wait.Resume _ ->
              List.of(
                  Block.Button.of(
                      Text.of("chat.button.resume").in(language), RunButtons.RESUME, view.id()));
        };
    if (!buttons.isEmpty()) {
      blocks.add(new Block.Actions(Json.digestOfText(wait.key()), buttons));
    }
    blocks.add(
        Block.Context.of(
            Text.of("chat.question.elsewhere", SlackText.code("tasuki show " + view.id(), LONGEST))
                .in(language),
            SlackText.link(around.pages().apply(view), Text.of("chat.run.open").in(language))));
    return blocks;
  }

  /** What remains of the message once nobody is waited for there. */
  public SlackMessage over(RunView view, WaitKey key) {
    String text =
        Text.of(
                "chat.wait.over",
                SlackText.line(view.title(), LONGEST),
                SlackText.line(view.target().name(), LONGEST))
            .in(language);
    List<String> lines = new ArrayList<>(List.of(text));
    view.answers().stream()
        .filter(answer -> !answer.atGate() && key.about().equals(keyOf(answer)))
        .forEach(answer ->
            lines.add(
                Text.of(
                            "chat.wait.by." + answer.what(),
                            SlackText.line(answer.person(), 100),
                            SlackText.date(answer.at()))
                        .in(language)
                    + (answer.reason().isEmpty()
                        ? ""
                        : ": " + SlackText.line(answer.reason(), LONGEST))));
    return SlackMessage.of(text, Lines.sections(lines));
  }

  private static String keyOf(GivenAnswer answer) {
    return answer.what().equals(GivenAnswer.ANSWER)
        ? Wait.formKey(answer.path(), answer.revision())
        : Wait.heldKey(answer.path(), answer.revision());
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

  private List<String> why(RunView view, Wait wait, boolean whole) {
    return switch (wait) {
      case Wait.Order(var held) -> {
        HeldCard card = HeldCard.of(view, held, language, UnaryOperator.identity());
        yield withRows(
            card,
            whole,
            Text.of("chat.wait.step", SlackText.line(card.headline(), LONGEST)).in(language),
            Text.of("chat.wait.why", SlackText.said(card.why(), 2 * LONGEST)).in(language));
      }
      case Wait.Answer(var form) -> {
        FormCard card = FormCard.of(form, language, UnaryOperator.identity());
        yield withRows(
            card,
            whole,
            Text.of("chat.wait.asked", SlackText.lines(card.headline(), 4 * LONGEST)).in(language));
      }
      case Wait.Resume _ ->
          List.of(
              Text.of("chat.wait.why", SlackText.said(NowText.of(view, language), LONGEST))
                  .in(language));
    };
  }

  private static List<String> withRows(AskedCard card, boolean whole, String... first) {
    List<String> lines = new ArrayList<>(List.of(first));
    lines.addAll(CardLines.warnings(card));
    lines.addAll(CardLines.of(card.rows(CardRow.Place.SUBJECT)));
    lines.addAll(CardLines.of(card.rows(CardRow.Place.DECISION)));
    if (whole) {
      lines.addAll(CardLines.of(card.rows(CardRow.Place.DETAIL)));
    }
    return lines;
  }
}
