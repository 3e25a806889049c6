package dev.tasuki.activities.slack;

import com.slack.api.model.Message;
import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.breaker.BreakerNotice;
import dev.tasuki.protocol.breaker.BreakerTold;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Posts what alerts are held back from, with the commands that start it and that close the breaker.
 * May be repeated: the message is first looked for by its mark.
 */
public final class TellOfBreaker implements EngineActivity<BreakerNotice, BreakerTold> {
  private static final int LONGEST = 500;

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
  public TellOfBreaker(SlackApi slack, String channel, Locale language) {
    this.slack = slack;
    this.channel = channel;
    this.language = language;
  }

  @Override
  public String name() {
    return ActivityNames.BREAKER;
  }

  @Override
  public Class<BreakerNotice> input() {
    return BreakerNotice.class;
  }

  @Override
  public BreakerTold run(BreakerNotice notice) {
    Breaker breaker = notice.breaker();
    SlackApi.Place place = new SlackApi.Place(channel, Optional.empty(), false);
    MessageMetadata mark =
        new MessageMetadata(
            notice.workflowId(),
            breaker.runbook(),
            notice.firstRunId() + ":" + breaker.opened() + ":" + breaker.told());
    Optional<Message> there = slack.find(place, mark::isOn, breaker.told().minus(SKEW));
    return new BreakerTold(
        there.map(Message::getTs).orElseGet(() -> slack.post(place, message(breaker), mark)));
  }

  private SlackMessage message(Breaker breaker) {
    String kind = breaker.kind().word();
    String title =
        Text.of(
                "notices.slack.breaker." + kind,
                SlackText.line(breaker.runbook(), 100),
                SlackText.line(breaker.target(), 100))
            .in(language);
    String why =
        Text.of(
                "notices.slack.breaker." + breaker.cause() + ".why",
                Integer.toString(breaker.count()),
                SlackText.line(breaker.alert(), 200),
                breaker.runs().stream()
                    .map(run -> SlackText.code(run, 120))
                    .collect(Collectors.joining(", ")))
            .in(language);
    String now =
        breaker
            .until()
            .map(
                until -> Text.of("notices.slack.breaker.until", SlackText.date(until)).in(language))
            .orElseGet(() -> Text.of("notices.slack.breaker.open").in(language));
    String held =
        Text.of("notices.slack.breaker.held", Integer.toString(breaker.heldBack())).in(language);
    String start =
        Text.of("notices.slack.breaker.start", SlackText.code(breaker.command(), LONGEST))
            .in(language);
    String close =
        Text.of("notices.slack.breaker.close", SlackText.code(breaker.close(), LONGEST))
            .in(language);
    return SlackMessage.of(
        title,
        List.of(
            Block.Section.of(title),
            Block.Section.of(String.join("\n", why, now + " " + held, start)),
            Block.Context.of(close)));
  }
}
