package dev.tasuki.activities.webhook;

import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.protocol.start.StartRules;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.slack.run.DrillMark;
import dev.tasuki.slack.run.FindingLines;
import dev.tasuki.slack.run.ReminderMessage;
import dev.tasuki.slack.run.Wait;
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

  /**
   * Those of this announcement.
   *
   * @param known whether the chat has had a notice of the run; of others it hears the end only if
   *     they changed something, failed or have a finding
   */
  List<WebhookNotice> of(Announcement announcement, boolean known) {
    RunView view = announcement.view();
    AskedNotice asked = new AskedNotice(view, language, zone);
    List<WebhookNotice> due = new ArrayList<>();
    view.leftOpen()
        .ifPresent(warning ->
            due.add(
                notice(
                    announcement,
                    "left-open",
                    "notices.webhook.left-open",
                    List.of(StepTitles.of(view).in(warning).in(language)))));
    for (OpenApproval request : view.open().approvals()) {
      due.add(
          notice(
              announcement,
              ReminderMessage.key(request),
              "notices.webhook.approval",
              asked.of(request, why(view))));
    }
    for (Wait wait : Wait.of(view, Optional.empty())) {
      String key = wait.key() + ":" + wait.reminder(announcement.at());
      switch (wait) {
        case Wait.Order(var held) ->
            due.add(notice(announcement, key, "notices.webhook.held", asked.of(held)));
        case Wait.Answer(var form) ->
            due.add(notice(announcement, key, "notices.webhook.form", asked.of(form)));
        // No notice: the user who paused the run already knows.
        case Wait.Resume _ -> {}
      }
    }
    if (view.state().ended() && (known || endMatters(view))) {
      due.add(notice(announcement, "end", "notices.webhook.ended", end(view)));
    }
    return due;
  }

  private boolean endMatters(RunView view) {
    boolean executes = view.start().mode() == Mode.EXECUTE;
    if (executes
        && view.changes().stream().anyMatch(it -> Bookkeeping.changesSystem(it.action()))) {
      return true;
    }
    // A schedule reports its failures and findings itself, without the repeats.
    if (view.start().requester().name().equals(StartRules.scheduler(view.runbook()).name())
        && view.start().origin().isEmpty()) {
      return false;
    }
    return (executes && !view.state().good()) || hasFinding(view);
  }

  /** A diagnosis that was not started by an alert is announced only if it names a cause. */
  private boolean hasFinding(RunView view) {
    return FindingCard.of(view, language)
        .filter(card -> card.named() || view.start().alert().isPresent())
        .isPresent();
  }

  private List<String> end(RunView view) {
    Optional<FindingLines> finding = FindingLines.of(view, language);
    List<String> lines = new ArrayList<>(plain(finding.map(FindingLines::brief).orElse(List.of())));
    if (finding.isEmpty() || !FindingCard.tellsResult(view)) {
      lines.addFirst(local(card(view).result()));
    }
    for (FixOffer offer : card(view).offers()) {
      lines.add(
          offer.unavailable().isEmpty()
              ? text("notices.webhook.offer", offer.label())
              : offer.label());
      lines.addAll(offer.explanation());
    }
    return lines;
  }

  private List<String> plain(List<FindingLines.Line> lines) {
    return lines.stream().map(line -> LocalTimes.in(line.plain(), zone)).toList();
  }

  private List<String> why(RunView view) {
    Optional<FindingLines> finding = FindingLines.of(view, language);
    List<String> lines = new ArrayList<>();
    lines.add(
        local(finding.isPresent() ? card(view).wrong(RunCard.Source.ALERT) : card(view).wrong()));
    finding.ifPresent(it -> lines.addAll(plain(it.aboveRequest())));

    return lines;
  }

  private WebhookNotice notice(
      Announcement announcement, String key, String kind, List<String> lines) {
    RunView view = announcement.view();
    RunCard card = card(view);
    return new WebhookNotice(
        announcement.run().firstRunId() + ":" + key,
        DrillMark.on(
            text(kind, card.title(), card.target(), card.status().words()),
            announcement.occasion(),
            language),
        lines,
        Optional.of(new WebhookNotice.Link(text("notices.webhook.open"), pages.apply(view))));
  }

  private String text(String key, Object... arguments) {
    return Text.of(key, arguments).in(language);
  }

  private RunCard card(RunView view) {
    return RunCard.of(view, language);
  }

  /** A runbook's own message may quote times too. */
  private String local(String text) {
    return LocalTimes.in(text, zone);
  }
}
