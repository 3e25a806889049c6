package dev.tasuki.activities.slack;

import com.slack.api.model.Conversation;
import com.slack.api.model.Message;
import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.activities.recipient.Addressees;
import dev.tasuki.activities.recipient.Audience;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.incident.IncidentCard;
import dev.tasuki.protocol.incident.IncidentPosted;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.incident.IncidentMessages;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sees that an incident has its channel, with its responders in it and its card pinned and up to
 * date. May be repeated: the channel is found again by its name, and a message by its metadata.
 *
 * <p>Where Slack lets the app open no channel, the usual one serves. A restricted incident then has
 * none, and nothing of it is in Slack.
 */
public final class IncidentChannel implements EngineActivity<IncidentCard, IncidentPosted> {
  /** Among the messages, once Slack has refused a private channel. */
  static final String NO_CHANNEL = "no-channel";

  private static final Logger LOG = LoggerFactory.getLogger(IncidentChannel.class);
  private static final String CARD = "card";
  private static final String INVITED = "invited";
  private static final int MOST_NAMES = 9;
  private static final int LONGEST_TOPIC = 250;

  /** The allowed difference between Slack's clock and ours. */
  private static final Duration SKEW = Duration.ofMinutes(5);

  private final SlackApi slack;
  private final SlackChannels channels;
  private final Addressees people;
  private final IncidentMessages messages;
  private final String usual;
  private final String prefix;

  /** For a configuration that has Slack. */
  public IncidentChannel(SlackApi slack, Addressees people, TasukiConfiguration configuration) {
    this.slack = slack;
    this.channels = new SlackChannels(slack);
    this.people = people;
    this.messages = new IncidentMessages(configuration.language(), configuration);
    this.usual = configuration.slack().orElseThrow().channel();
    this.prefix = configuration.incidents().channelPrefix();
  }

  @Override
  public String name() {
    return ActivityNames.INCIDENT_CARD;
  }

  @Override
  public Class<IncidentCard> input() {
    return IncidentCard.class;
  }

  @Override
  public IncidentPosted run(IncidentCard asked) {
    IncidentView view = asked.view();
    Optional<Posted> card = Posted.parse(asked.messages().getOrDefault(CARD, ""));
    if (card.isPresent()) {
      try {
        return show(view, card.get().channel(), card, asked.messages().getOrDefault(INVITED, ""));
      } catch (SlackFailure e) {
        if (!e.channelUnusable()) {
          throw e;
        }
        if (view.closed().isPresent()) {
          // Responders archive the channel when all is over.
          return new IncidentPosted(card.get().channel(), asked.messages());
        }
        LOG.warn("the channel of an incident takes no messages ({}); it gets another", e.word());
      }
    }
    Optional<String> channel =
        open(view).or(() -> Optional.of(usual).filter(_ -> !restricted(view)));
    return channel
        .map(id -> show(view, id, Optional.empty(), ""))
        .orElseGet(() -> new IncidentPosted("", new TreeMap<>(Map.of(NO_CHANNEL, "true"))));
  }

  private IncidentPosted show(
      IncidentView view, String channel, Optional<Posted> known, String invited) {
    SlackMessage card =
        messages.card(view, view.log().isEmpty() ? view.opened() : view.log().getLast().at());
    Posted posted =
        known
            .flatMap(there -> update(view, there, card))
            .orElseGet(() -> post(view, channel, card));
    List<String> users = Audience.of(involved(view), view, people).slackUsers();
    String inviting = Json.digest(users);
    if (!channel.equals(usual) && !users.isEmpty() && !inviting.equals(invited)) {
      dispensable(() -> channels.invite(channel, users));
    }
    return new IncidentPosted(
        channel, new TreeMap<>(Map.of(CARD, posted.text(), INVITED, inviting)));
  }

  /** Empty if somebody has deleted the card. */
  private Optional<Posted> update(IncidentView view, Posted there, SlackMessage card) {
    try {
      if (!there.shows().equals(card.digest())) {
        slack.update(there.channel(), there.ts(), card, metadata(view, CARD));
      }
      return Optional.of(there.showing(card.digest()));
    } catch (SlackFailure e) {
      if (!e.word().equals("message_not_found")) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private Posted post(IncidentView view, String channel, SlackMessage card) {
    Optional<String> lost = find(view, channel, CARD);
    lost.ifPresent(ts -> slack.update(channel, ts, card, metadata(view, CARD)));
    String ts = lost.orElseGet(() -> slack.post(top(channel), card, metadata(view, CARD)));
    dispensable(() -> channels.pin(channel, ts));
    if (!channel.equals(usual)) {
      String topic = SlackText.shown(SlackText.line(messages.topic(view), LONGEST_TOPIC));
      dispensable(() -> channels.setTopic(channel, topic));
      if (!restricted(view)) {
        dispensable(() -> pointTo(channel, view));
      }
    }
    return new Posted(channel, ts, card.digest());
  }

  private void pointTo(String channel, IncidentView view) {
    if (find(view, usual, channel).isEmpty()) {
      var _ = slack.post(top(usual), messages.pointer(view, channel), metadata(view, channel));
    }
  }

  private Optional<String> find(IncidentView view, String channel, String what) {
    return slack
        .find(top(channel), metadata(view, what)::isOn, view.opened().minus(SKEW))
        .map(Message::getTs);
  }

  /** Empty where Slack lets the app open none. A name that is taken gets a number. */
  private Optional<String> open(IncidentView view) {
    String base =
        (view.opening().drill() ? "training-" : "")
            + prefix
            + view.id().replaceFirst("^[A-Z]+", "").toLowerCase(Locale.ROOT);
    try {
      for (int number = 1; number <= MOST_NAMES; number++) {
        String name = number == 1 ? base : base + "-" + number;
        Optional<Conversation> channel =
            channels
                .create(name, restricted(view))
                .or(() -> channels.find(name).filter(there -> isOurs(there, view)));
        if (channel.isPresent()) {
          return channel.map(Conversation::getId);
        }
      }
      LOG.warn("Slack has no free name for the channel of an incident");
    } catch (SlackFailure e) {
      if (!e.lasting()) {
        throw e;
      }
      LOG.warn("an incident gets no channel of its own: {}", e.getMessage());
    }
    return Optional.empty();
  }

  /**
   * Checks the creator, because a user who created a channel with this name in advance could read
   * its messages.
   */
  private boolean isOurs(Conversation channel, IncidentView view) {
    return channel.isPrivate() == restricted(view) && slack.self().equals(channel.getCreator());
  }

  private static List<String> involved(IncidentView view) {
    List<String> names =
        new ArrayList<>(List.of(view.openedBy(), view.deputy(), view.opening().restrictedTo()));
    view.commander().ifPresent(commander -> names.add(commander.by()));
    view.calls().forEach(call -> names.addAll(call.to()));
    return names;
  }

  /** What the app may not do keeps no card from being shown. */
  static void dispensable(Runnable call) {
    try {
      call.run();
    } catch (SlackFailure e) {
      if (!e.lasting()) {
        throw e;
      }
      LOG.warn("the channel of an incident lacks something: {}", e.getMessage());
    }
  }

  static SlackApi.Place top(String channel) {
    return new SlackApi.Place(channel, Optional.empty(), false);
  }

  /** With the time of opening: an id returns in a namespace that was made anew. */
  static MessageMetadata metadata(IncidentView view, String what) {
    return new MessageMetadata(view.id(), "", view.opened() + ":" + what);
  }

  static boolean restricted(IncidentView view) {
    return !view.opening().restrictedTo().isEmpty();
  }
}
