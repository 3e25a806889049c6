package dev.tasuki.activities.webhook;

import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.incidents.text.Wording;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.record.Mode;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.slack.run.ApprovalRequestMessage;
import dev.tasuki.slack.run.DrillMark;
import dev.tasuki.slack.run.FindingLines;
import dev.tasuki.slack.run.ReminderMessage;
import dev.tasuki.slack.run.RunMessage;
import dev.tasuki.slack.run.Wait;
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.message.Text;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * The notices that are due about a run: one for each thing that it asks of users, one for each
 * reminder of it, and one for its end.
 *
 * @param pages a run → address of its page
 */
public record RunNotices(Locale language, ZoneId zone, Function<RunView, String> pages) {
  private static final int MOST_EFFECTS = 6;

  /**
   * Those of this announcement.
   *
   * @param known whether the chat has had a notice of the run; of others it hears the end only if
   *     they changed something, failed or have a finding
   */
  List<WebhookNotice> of(Announcement announcement, boolean known) {
    RunView view = announcement.view();
    List<WebhookNotice> due = new ArrayList<>();
    for (RunView.Question question : view.questions()) {
      due.add(
          notice(
              announcement, ReminderMessage.key(question), "approval", approval(view, question)));
    }
    for (Wait wait : Wait.of(view, Optional.empty())) {
      String key = wait.key() + ":" + wait.reminder(announcement.at());
      switch (wait) {
        case Wait.Order(var held) ->
            due.add(notice(announcement, key, "held", List.of(said(held.whyText()))));
        case Wait.Answer(var form) ->
            due.add(
                notice(
                    announcement,
                    key,
                    "form",
                    List.of(said(form.promptText()), text("who", String.join(", ", form.who())))));
        // Who paused it knows.
        case Wait.Resume _ -> {}
      }
    }
    boolean matters =
        view.mode() == Mode.EXECUTE
            && (!view.state().good()
                || view.changes().stream().anyMatch(it -> Bookkeeping.changesSystem(it.action())));
    if (view.state().ended() && (known || matters || hasFinding(view))) {
      due.add(notice(announcement, "end", "ended", end(view)));
    }
    return due;
  }

  /** A diagnosis that no alert has started is news only if it names a cause. */
  private boolean hasFinding(RunView view) {
    return FindingCard.of(view, language)
        .filter(card -> card.named() || view.alert().isPresent())
        .isPresent();
  }

  private List<String> end(RunView view) {
    Optional<FindingLines> finding = FindingLines.of(view, ofRuns());
    List<String> lines = new ArrayList<>(plain(finding.map(FindingLines::brief).orElse(List.of())));
    if (finding.isEmpty() || !FindingCard.tellsResult(view)) {
      lines.addFirst(said(view.result()));
    }
    FixOffer.of(view)
        .forEach(offer -> lines.add(text("offer", RunMessage.label(view, offer, ofRuns()))));
    return lines;
  }

  private List<String> plain(List<FindingLines.Line> lines) {
    return lines.stream().map(line -> LocalTimes.in(line.plain(), zone)).toList();
  }

  private Messages ofRuns() {
    return Messages.of(RunMessage.class, language);
  }

  private List<String> approval(RunView view, RunView.Question question) {
    List<Text> effects =
        question.steps().stream().flatMap(step -> step.effectTexts().stream()).toList();
    List<Text> chief = ApprovalRequestMessage.chiefEffects(question);
    List<Text> shown = effects.size() <= MOST_EFFECTS ? effects : chief;
    Optional<FindingLines> finding = FindingLines.of(view, ofRuns());
    List<String> lines = new ArrayList<>(List.of(question.ask()));
    if (finding.filter(FindingLines::tellWhatIsWrong).isEmpty()) {
      lines.add(said(view.wrongText()));
    }
    finding.ifPresent(it -> lines.addAll(plain(it.aboveRequest())));
    shown.forEach(effect -> lines.add("• " + LocalTimes.in(effect, language, zone)));
    if (shown.size() < effects.size()) {
      lines.add(text("more", effects.size() - shown.size()));
    }
    lines.add(
        text(
            "until",
            String.join(", ", question.awaited()),
            new Wording(language, zone).text("plain", question.expires())));
    lines.add(text("command", view.id()));
    return lines;
  }

  private WebhookNotice notice(
      Announcement announcement, String key, String kind, List<String> lines) {
    RunView view = announcement.view();
    String state = RunMessage.state(view, ofRuns());
    return new WebhookNotice(
        announcement.run().firstRunId() + ":" + key,
        DrillMark.on(
            text(kind, view.title(), view.target().name(), state),
            announcement.occasion(),
            language),
        lines,
        Optional.of(new WebhookNotice.Link(text("open"), pages.apply(view))));
  }

  /** A runbook's own message may quote times too. */
  private String said(Text text) {
    return LocalTimes.in(text.in(language), zone);
  }

  private String text(String key, Object... arguments) {
    return Messages.of(RunNotices.class, language).text(key, arguments);
  }
}
