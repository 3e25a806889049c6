package dev.tasuki.slack.run;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.asked.ChangeWords;
import dev.tasuki.runs.view.parts.OpenApproval;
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
  public static String key(OpenApproval request) {
    return "remind:" + request.gate() + ":" + request.revision() + ":" + request.reminders();
  }

  public SlackMessage of(RunView view, OpenApproval request) {
    String text =
        messages.text(
            request.escalated() ? "remind.escalated" : "remind.open",
            SlackText.line(request.ask(), LONGEST),
            SlackText.line(ChangeWords.approvers(request.missing(), messages.language()), LONGEST),
            SlackText.date(request.expires()),
            SlackText.code("tasuki approve " + view.id(), LONGEST),
            around.mentions().deciding(view, request),
            SlackText.link(around.pages().apply(view), messages.text("run.open")));
    return SlackMessage.of(text, List.of(Block.Section.of(text)));
  }
}
