package dev.tasuki.activities.slack;

import dev.tasuki.activities.recipient.Addressees;
import dev.tasuki.activities.recipient.Audience;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.incident.IncidentDelivery;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.slack.incident.IncidentMessages;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Posts the notices of an incident in its channel, and invites and mentions whom they are for. May
 * be repeated: a notice is first looked for by its key.
 */
public final class IncidentPosts {
  /** The allowed difference between Slack's clock and ours. */
  private static final Duration SKEW = Duration.ofMinutes(5);

  private final SlackApi slack;
  private final Addressees people;
  private final IncidentMessages messages;
  private final String usual;

  /** For a configuration that has Slack. */
  public IncidentPosts(SlackApi slack, Addressees people, TasukiConfiguration configuration) {
    this.slack = slack;
    this.people = people;
    this.messages = new IncidentMessages(configuration.language(), configuration);
    this.usual = configuration.slack().orElseThrow().channel();
  }

  /** If the channel is archived the usual one gets it, unless the incident is restricted. */
  public IncidentTold post(IncidentDelivery delivery) {
    IncidentView view = delivery.view();
    Audience audience = Audience.of(delivery.notice().to(), view, people);
    List<String> channels =
        Stream.of(view.channel(), IncidentChannel.restricted(view) ? "" : usual)
            .filter(channel -> !channel.isEmpty())
            .distinct()
            .toList();
    Text why = Text.of("notice.no-channel");
    if (channels.isEmpty() && !delivery.messages().containsKey(IncidentChannel.NO_CHANNEL)) {
      // Its private channel is still to come.
      throw new RunbookException(RunbookError.TARGET_TRANSIENT, why);
    }
    for (String channel : channels) {
      try {
        post(delivery, channel, audience.slackUsers());
        return told(audience, outside(channel, audience.slackUsers()));
      } catch (SlackFailure e) {
        if (!e.channelUnusable()) {
          throw e;
        }
        why = CauseText.message(e);
      }
    }
    return new IncidentTold(List.of(), List.of(why), Optional.empty());
  }

  private void post(IncidentDelivery delivery, String channel, List<String> users) {
    IncidentNotice notice = delivery.notice();
    SlackApi.Place place = IncidentChannel.top(channel);
    MessageMetadata metadata = IncidentChannel.metadata(delivery.view(), notice.key());
    if (slack.find(place, metadata::isOn, notice.at().minus(SKEW)).isPresent()) {
      return;
    }
    // Slack does not notify users of mentions in channels that they have not joined.
    if (!users.isEmpty() && !channel.equals(usual)) {
      IncidentChannel.dispensable(() -> new SlackChannels(slack).invite(channel, users));
    }
    var _ = slack.post(place, messages.notice(delivery.view(), notice, users), metadata);
  }

  /** The users whom a mention there does not reach, as far as the app may read its members. */
  private List<String> outside(String channel, List<String> users) {
    List<String> outside = new ArrayList<>();
    if (!users.isEmpty() && !channel.equals(usual)) {
      IncidentChannel.dispensable(() -> {
        List<String> inside = new SlackChannels(slack).members(channel);
        users.stream().filter(user -> !inside.contains(user)).forEach(outside::add);
      });
    }
    return outside;
  }

  private static IncidentTold told(Audience audience, List<String> outside) {
    List<String> reached = new ArrayList<>();
    List<Text> missed = new ArrayList<>(audience.missed());
    for (Member member : audience.members()) {
      if (member.slackUser().filter(outside::contains).isPresent()) {
        missed.add(Text.of("notice.uninvited", member.name()));
      } else if (member.slackUser().isPresent()) {
        reached.add(member.name());
      } else {
        missed.add(Text.of("notice.no-slack", member.name()));
      }
    }
    return new IncidentTold(reached, missed, Optional.empty());
  }
}
