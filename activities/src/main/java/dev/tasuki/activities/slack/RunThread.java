package dev.tasuki.activities.slack;

import dev.tasuki.protocol.activity.Announced;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.run.ApprovalRequestMessage;
import dev.tasuki.slack.run.DrillMark;
import dev.tasuki.slack.run.LeftOpenMessage;
import dev.tasuki.slack.run.MessageContext;
import dev.tasuki.slack.run.OutputBlocks;
import dev.tasuki.slack.run.ReminderMessage;
import dev.tasuki.slack.run.RunMessage;
import dev.tasuki.slack.run.Wait;
import dev.tasuki.slack.run.WaitKey;
import dev.tasuki.slack.run.WaitMessage;
import dev.tasuki.slack.run.Waits;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Which messages one announcement sends, and in which order: what calls responders comes first. */
final class RunThread {
  static final String RUN = "run";

  private final Announcement announcement;
  private final RunView view;
  private final PostedMessages posted;
  private final Locale language;
  private final MessageContext around;
  private final WaitMessage waitMessage;
  private final ThreadOutput output;

  RunThread(
      Announcement announcement,
      PostedMessages posted,
      Locale language,
      MessageContext around,
      Optional<SharedStore> store) {
    this.announcement = announcement;
    this.view = announcement.view();
    this.posted = posted;
    this.language = language;
    this.around = around;
    this.waitMessage = new WaitMessage(language, around);
    this.output =
        new ThreadOutput(store, new OutputBlocks(view, around.pages().apply(view), language));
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
      for (PostedMessages.Wanted message : output.wanted(posted::has)) {
        posted.post(marked(message));
        posted.update(marked(message));
      }
      return posted.answer(Optional.empty());
    } catch (SlackTurns.NotYet e) {
      return posted.answer(Optional.of(e.after));
    }
  }

  /** Each wait and reminder gets its own message, because Slack does not notify users of edits. */
  private List<PostedMessages.Wanted> wanted() {
    List<PostedMessages.Wanted> all = new ArrayList<>();
    all.add(
        new PostedMessages.Wanted(
            RUN, "", new RunMessage(language, around.pages()).of(view), view.start().at()));
    if (view.leftOpen().isPresent() || posted.has(LeftOpenMessage.KEY)) {
      all.add(
          new PostedMessages.Wanted(
              LeftOpenMessage.KEY,
              "",
              new LeftOpenMessage(language, around).of(view),
              view.start().at()));
    }
    for (OpenApproval request : view.open().approvals()) {
      all.add(
          new PostedMessages.Wanted(
              ApprovalRequestKey.of(request).text(),
              request.gate(),
              new ApprovalRequestMessage(language, around).of(view, request),
              request.asked()));
      if (request.reminders() > 0 || request.escalated()) {
        all.add(
            new PostedMessages.Wanted(
                ReminderMessage.key(request),
                request.gate(),
                new ReminderMessage(language, around).of(view, request),
                request.asked()));
      }
    }
    for (Waits.Due due : new Waits(language, waitMessage, around).of(announcement)) {
      all.add(
          new PostedMessages.Wanted(
              due.key().text(),
              due.about().step(),
              due.message(),
              due.about().since().orElse(view.start().at())));
    }
    return all.stream().map(this::marked).toList();
  }

  private PostedMessages.Wanted marked(PostedMessages.Wanted it) {
    return new PostedMessages.Wanted(it.key(), it.step(), marked(it.message()), it.since());
  }

  private SlackMessage marked(SlackMessage message) {
    return DrillMark.on(message, announcement.occasion(), language);
  }

  private void close() throws SlackTurns.NotYet {
    List<ApprovalRequestKey> asked =
        view.open().approvals().stream().map(ApprovalRequestKey::of).toList();
    List<String> waits = Wait.of(view, announcement.paused()).stream().map(Wait::key).toList();
    for (String key : posted.open()) {
      Optional<ApprovalRequestKey> request =
          ApprovalRequestKey.parse(key).filter(one -> !asked.contains(one));
      if (request.isPresent()) {
        posted.close(
            key,
            request.get().gate(),
            () ->
                marked(
                    new ClosedApprovalRequest(language)
                        .of(view, request.get(), posted.shown(key))));
      }
      Optional<WaitKey> wait = WaitKey.parse(key).filter(one -> !waits.contains(one.about()));
      // A folded view does not say which of the other holds are over.
      boolean known = view.leftOut().filter(it -> it.held() > 0).isEmpty();
      if (wait.isPresent() && known) {
        posted.close(key, "", () -> marked(waitMessage.over(view, wait.get())));
      }
    }
  }
}
