package dev.tasuki.slack.run;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.asked.ChangeWords;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;

/** The reminder of an unanswered approval request, posted as a new message in its thread. */
public final class ReminderMessage {
  private static final int LONGEST = 300;

  private final Locale language;
  private final MessageContext around;

  public ReminderMessage(Locale language, MessageContext around) {
    this.language = language;
    this.around = around;
  }

  /** Names one reminder; each is posted once. */
  public static String key(OpenApproval request) {
    return "remind:" + request.gate() + ":" + request.revision() + ":" + request.reminders();
  }

  public SlackMessage of(RunView view, OpenApproval request) {
    String text =
        Text.of(
                request.escalated() ? "chat.remind.escalated" : "chat.remind.open",
                SlackText.line(request.ask(), LONGEST),
                SlackText.line(ChangeWords.approvers(request.missing(), language), LONGEST),
                SlackText.date(request.expires()),
                SlackText.code("tasuki approve " + view.id(), LONGEST),
                around.mentions().deciding(view, request),
                SlackText.link(around.pages().apply(view), Text.of("chat.run.open").in(language)))
            .in(language);
    return SlackMessage.of(text, List.of(Block.Section.of(text)));
  }
}
