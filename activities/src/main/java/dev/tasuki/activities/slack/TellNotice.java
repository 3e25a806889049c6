package dev.tasuki.activities.slack;

import com.slack.api.model.Message;
import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.notice.Notice;
import dev.tasuki.protocol.notice.NoticeRequest;
import dev.tasuki.protocol.notice.NoticeTold;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ErrorText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Posts what does not work and why, with the command that helps. May be repeated: the message is
 * first looked for by its mark.
 */
public final class TellNotice implements EngineActivity<NoticeRequest, NoticeTold> {
  private static final int LONGEST = 800;
  private static final int MOST_LINES = 25;

  /** The allowed difference between Slack's clock and ours. */
  private static final Duration SKEW = Duration.ofMinutes(5);

  private final SlackApi slack;
  private final String channel;
  private final Locale language;

  /**
   * Tells a channel.
   *
   * @param channel id, such as {@code C0123456789}
   * @param language of the texts: Japanese for {@code ja}, otherwise English
   */
  public TellNotice(SlackApi slack, String channel, Locale language) {
    this.slack = slack;
    this.channel = channel;
    this.language = language;
  }

  @Override
  public String name() {
    return ActivityNames.NOTICE;
  }

  @Override
  public Class<NoticeRequest> input() {
    return NoticeRequest.class;
  }

  @Override
  public NoticeTold run(NoticeRequest request) {
    return postOnce(request, message(request.notice()));
  }

  /** Posts the message, unless the channel has one for this request. */
  public NoticeTold postOnce(NoticeRequest request, SlackMessage message) {
    SlackApi.Place place = new SlackApi.Place(channel, Optional.empty(), false);
    MessageMetadata mark =
        new MessageMetadata(request.workflowId(), request.notice().runbook(), request.firstRunId());
    Optional<Message> there = slack.find(place, mark::isOn, request.at().minus(SKEW));
    return new NoticeTold(
        there.map(Message::getTs).orElseGet(() -> slack.post(place, message, mark)));
  }

  private SlackMessage message(Notice notice) {
    String kind =
        switch (notice.kind()) {
          case ALERT -> "notices.slack.notice.alert";
          case SCHEDULE -> "notices.slack.notice.schedule";
          case READINESS -> "notices.slack.notice.readiness";
          case FILE -> "notices.slack.notice.file";
          case SWITCHES -> "notices.slack.notice.switches";
          case RESTORE -> "notices.slack.notice.restore";
          case SILENCE -> "notices.slack.notice.silence";
          case BRANCH_REFUSED -> "notices.slack.notice.branch";
          case BRANCH_IN_FORCE -> "notices.slack.notice.branch-good";
        };
    String title =
        Text.of(kind, SlackText.line(notice.alert(), 200), SlackText.line(notice.runbook(), 100))
            .in(language);
    if (notice.kind() == Notice.Kind.READINESS) {
      return report(title, notice);
    }
    if (notice.kind() == Notice.Kind.BRANCH_IN_FORCE) {
      return SlackMessage.of(
          title,
          List.of(
              Block.Section.of(
                  title + "\n" + SlackText.line(notice.whyText().english(), LONGEST))));
    }
    String reason =
        notice
            .error()
            .map(error -> ErrorText.of(error, notice.whyText(), language) + " (" + error.id() + ")")
            .orElseGet(notice.whyText()::english);
    String why = Text.of("notices.slack.notice.why", SlackText.line(reason, LONGEST)).in(language);
    String next = Text.of(kind + ".next", SlackText.code(notice.command(), LONGEST)).in(language);
    return SlackMessage.of(
        title,
        List.of(
            Block.Section.of(title),
            Block.Section.of(String.join("\n", why, next, mentions(notice)).strip()),
            Block.Context.of(Text.of("notices.slack.notice.once").in(language))));
  }

  private static String mentions(Notice notice) {
    return notice.slackUsers().orElse(List.of()).stream()
        .filter(user -> user.matches("[A-Z0-9]{3,21}"))
        .map(user -> "<@" + user + ">")
        .collect(Collectors.joining(" "));
  }

  private SlackMessage report(String title, Notice notice) {
    List<Block> blocks = new ArrayList<>(List.of(Block.Section.of(title)));
    ShortList.of(
            notice.whyText().english().lines().filter(line -> !line.isBlank()).toList(), MOST_LINES)
        .forEach(line -> blocks.add(Block.Section.of(SlackText.line(line, 500))));
    blocks.add(
        Block.Context.of(
            Text.of("notices.slack.notice.file.next", SlackText.code(notice.command(), LONGEST))
                .in(language)));
    return SlackMessage.of(title, blocks);
  }
}
