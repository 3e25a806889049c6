package dev.tasuki.slack.run;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.asked.ChangeWords;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.message.Messages;
import java.util.List;

/** The reminder of an unanswered approval request, posted as a new message in its thread. */
public final class ReminderMessage {
  private static final int LONGEST = 300;

  private final Messages messages;
  private final MessageContext around;

  public ReminderMessage(Messages messages, MessageContext around) {
    this.messages = messages;
    this.around = around;
  }

  /** Names one reminder; each is posted once. */
  public static String key(RunView.Question question) {
    return "remind:" + question.gate() + ":" + question.revision() + ":" + question.reminders();
  }

  public SlackMessage of(RunView view, RunView.Question question) {
    String text =
        messages.text(
            question.escalated() ? "remind.escalated" : "remind.open",
            SlackText.line(question.ask(), LONGEST),
            SlackText.line(ChangeWords.approvers(question.missing(), messages.language()), LONGEST),
            SlackText.date(question.expires()),
            SlackText.code("tasuki approve " + view.id(), LONGEST),
            around.mentions().deciding(view, question),
            SlackText.link(around.pages().apply(view), messages.text("run.open")));
    return SlackMessage.of(text, List.of(Block.Section.of(text)));
  }
}
