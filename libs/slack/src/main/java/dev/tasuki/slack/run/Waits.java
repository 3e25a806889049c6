package dev.tasuki.slack.run;

import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.runs.view.Reminders;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;

/** Which messages are due about what a run waits for, and who is woken. */
public final class Waits {
  private final Locale language;
  private final WaitMessage texts;
  private final MessageContext around;

  public Waits(Locale language, WaitMessage texts, MessageContext around) {
    this.language = language;
    this.texts = texts;
    this.around = around;
  }

  /** One message that is due, or stands already. */
  public record Due(WaitKey key, Wait about, SlackMessage message) {}

  /** The newest message about each wait. */
  public List<Due> of(Announcement announcement) {
    return Wait.of(announcement.view(), announcement.paused()).stream()
        .map(wait -> due(announcement, wait))
        .toList();
  }

  private Due due(Announcement announcement, Wait wait) {
    int last = WaitKey.last(wait.key(), announcement.messages()).map(WaitKey::reminder).orElse(-1);
    // The clock of a run never goes back, but its messages may be older than this build.
    int number = Math.max(wait.reminder(announcement.at()), last);
    String paged = number >= Reminders.ESCALATES ? page(announcement, wait) : "";
    return new Due(
        new WaitKey(wait.key(), number), wait, texts.of(announcement.view(), wait, number, paged));
  }

  /**
   * Pages the escalation groups; the pager deduplicates repeats. Returns a line for the message,
   * which also says if paging failed.
   */
  private String page(Announcement announcement, Wait wait) {
    RunView view = announcement.view();
    List<String> behind = around.mentions().behind(view);
    if (behind.isEmpty()) {
      return "";
    }
    String called = around.mentions().all(behind);
    boolean known =
        WaitKey.last(wait.key(), announcement.messages())
            .filter(last -> last.reminder() >= Reminders.ESCALATES)
            .isPresent();
    if (known) {
      return Text.of("chat.wait.escalated", called).in(language);
    }
    try {
      Paged paged =
          around
              .pager()
              .apply(
                  new PageRequest(
                      announcement.run(),
                      announcement.run().firstRunId() + ":" + wait.key(),
                      behind,
                      Text.literal(
                          DrillMark.on(
                              Text.of(
                                      "chat.wait.page",
                                      view.title(),
                                      view.target().name(),
                                      view.id())
                                  .in(language),
                              announcement.occasion(),
                              language))));
      return Text.of(
              paged.complete() ? "chat.wait.escalated" : "chat.wait.escalated.unpaged", called)
          .in(language);
    } catch (RunbookException e) {
      return Text.of("chat.wait.escalated.unpaged", called).in(language);
    }
  }
}
