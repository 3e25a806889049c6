package dev.tasuki.slack;

import dev.tasuki.attempt.Announced;
import dev.tasuki.attempt.Announcement;
import dev.tasuki.message.Messages;
import dev.tasuki.run.RunView;
import dev.tasuki.runmessage.MessageContext;
import dev.tasuki.runmessage.QuestionMessage;
import dev.tasuki.runmessage.ReminderMessage;
import dev.tasuki.runmessage.RunMessage;
import dev.tasuki.runmessage.Wait;
import dev.tasuki.runmessage.WaitKey;
import dev.tasuki.runmessage.WaitMessage;
import dev.tasuki.runmessage.Waits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Which messages one announcement sends, and in which order: what calls people comes first. */
final class RunThread {
  static final String RUN = "run";

  private final Announcement announcement;
  private final RunView view;
  private final PostedMessages posted;
  private final Messages texts;
  private final MessageContext around;
  private final WaitMessage waitMessage;

  RunThread(
      Announcement announcement, PostedMessages posted, Messages texts, MessageContext around) {
    this.announcement = announcement;
    this.view = announcement.view();
    this.posted = posted;
    this.texts = texts;
    this.around = around;
    this.waitMessage = new WaitMessage(texts, texts.language(), around);
  }

  Announced send() {
    List<PostedMessages.Wanted> wanted = wanted();
    try {
      do {
        for (PostedMessages.Wanted message : wanted) {
          posted.post(message);
        }
        for (PostedMessages.Wanted message : wanted) {
          posted.update(message);
        }
        // Somebody may have deleted one.
      } while (wanted.stream().anyMatch(message -> !posted.has(message.key())));
      close();
      return posted.answer(Optional.empty());
    } catch (SlackTurns.NotYet e) {
      return posted.answer(Optional.of(e.after));
    }
  }

  /** A message of its own for each wait and reminder: Slack tells nobody of one that is edited. */
  private List<PostedMessages.Wanted> wanted() {
    List<PostedMessages.Wanted> all = new ArrayList<>();
    all.add(
        new PostedMessages.Wanted(
            RUN,
            "",
            new RunMessage(texts, texts.language(), around.pages()).of(view),
            view.started()));
    for (RunView.Question question : view.questions()) {
      all.add(
          new PostedMessages.Wanted(
              QuestionKey.of(question).text(),
              question.gate(),
              new QuestionMessage(texts, around).of(view, question),
              question.asked()));
      if (question.reminders() > 0 || question.escalated()) {
        all.add(
            new PostedMessages.Wanted(
                ReminderMessage.key(question),
                question.gate(),
                new ReminderMessage(texts, around).of(view, question),
                question.asked()));
      }
    }
    for (Waits.Due due : new Waits(texts, waitMessage, around).of(announcement)) {
      all.add(
          new PostedMessages.Wanted(
              due.key().text(),
              due.about().step(),
              due.message(),
              due.about().since().orElse(view.started())));
    }
    return all;
  }

  private void close() throws SlackTurns.NotYet {
    List<QuestionKey> asked = view.questions().stream().map(QuestionKey::of).toList();
    List<String> waits = Wait.of(view, announcement.paused()).stream().map(Wait::key).toList();
    for (String key : posted.open()) {
      Optional<QuestionKey> question = QuestionKey.parse(key).filter(one -> !asked.contains(one));
      if (question.isPresent()) {
        posted.close(
            key,
            question.get().gate(),
            () -> new ClosedQuestion(texts).of(view, question.get(), posted.shown(key)));
      }
      Optional<WaitKey> wait = WaitKey.parse(key).filter(one -> !waits.contains(one.about()));
      if (wait.isPresent()) {
        posted.close(key, "", () -> waitMessage.over(view, wait.get()));
      }
    }
  }
}
