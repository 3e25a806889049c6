package dev.tasuki.activities.notice;

import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.activities.slack.RoutedChannels;
import dev.tasuki.activities.slack.SlackApi;
import dev.tasuki.activities.slack.TellNotice;
import dev.tasuki.activities.webhook.ChatWebhooks;
import dev.tasuki.activities.webhook.WebhookNotice;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.SlackConfiguration;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.notice.NoticeRequest;
import dev.tasuki.protocol.notice.NoticeTold;
import dev.tasuki.protocol.notice.OwnerNotice;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.Mentions;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Posts an {@link OwnerNotice} to its webhook, or to the Slack channel of the runbook's runs. */
public record OwnerNotices(
    TasukiConfiguration configuration, ChatWebhooks webhooks, InstantSource clock) {

  private static final int LONGEST = 800;

  /** The activity for all notices. It passes on those that name no webhook. */
  public EngineActivity<NoticeRequest, NoticeTold> toWebhookOr(
      Optional<EngineActivity<NoticeRequest, NoticeTold>> slack) {
    return EngineActivity.of(
        ActivityNames.NOTICE,
        NoticeRequest.class,
        request -> {
          Optional<OwnerNotice> notice = request.notice().forOwner();
          Optional<String> webhook = notice.flatMap(OwnerNotice::webhook);
          return webhook.isPresent()
              ? post(webhook.get(), request, notice.orElseThrow())
              : slack.orElseThrow(() -> unknown("slack")).run(request);
        });
  }

  /** The activity for all notices in Slack. */
  public EngineActivity<NoticeRequest, NoticeTold> toSlack(SlackApi api, SlackConfiguration slack) {
    TellNotice general = new TellNotice(api, slack.channel(), configuration.language());
    return EngineActivity.of(
        ActivityNames.NOTICE,
        NoticeRequest.class,
        request ->
            request
                .notice()
                .forOwner()
                .map(notice -> post(api, request, notice))
                .orElseGet(() -> general.run(request)));
  }

  private NoticeTold post(String webhook, NoticeRequest request, OwnerNotice notice) {
    Locale language = configuration.language();
    NamedSystem chat =
        webhooks.of(List.of(notice.target())).stream()
            .filter(it -> it.name().equals(webhook))
            .findFirst()
            .orElseThrow(() -> unknown(webhook));
    webhooks.post(
        chat,
        new WebhookNotice(
            request.firstRunId(),
            notice.title().in(language),
            notice.lines().stream().map(line -> line.in(language)).toList(),
            notice
                .link()
                .map(link ->
                    new WebhookNotice.Link(Text.of("notices.webhook.open").in(language), link))));
    return new NoticeTold(webhook);
  }

  private NoticeTold post(SlackApi api, NoticeRequest request, OwnerNotice notice) {
    return new RoutedChannels(configuration, request.notice().runbook(), notice.target())
        .post((channel, language) ->
            new TellNotice(api, channel, language).postOnce(request, message(notice, language)));
  }

  private SlackMessage message(OwnerNotice notice, Locale language) {
    String mentions = new Mentions(configuration, clock).all(notice.mention());
    String title =
        ("*" + SlackText.line(notice.title().in(language), LONGEST) + "* " + mentions).strip();
    List<String> lines = new ArrayList<>();
    notice.lines().forEach(line -> lines.add(SlackText.line(line.in(language), LONGEST)));
    notice
        .link()
        .ifPresent(
            link -> lines.add(SlackText.link(link, Text.of("notices.webhook.open").in(language))));
    return SlackMessage.of(
        title, List.of(Block.Section.of(title), Block.Section.of(String.join("\n", lines))));
  }

  /** Another worker may have the newer settings, so it is retried. */
  private static RunbookException unknown(String chat) {
    return new RunbookException(
        RunbookError.TARGET_TRANSIENT, Text.of("scheduled.chat-unknown", chat));
  }
}
