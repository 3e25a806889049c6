package dev.tasuki.activities.slack;

import com.google.common.collect.Maps;
import com.slack.api.model.Message;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.slack.SlackTurns.Limit;
import dev.tasuki.activities.slack.SlackTurns.NotYet;
import dev.tasuki.protocol.activity.Announced;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.slack.app.SlackApp;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The messages of one run in one channel. Posting has no idempotency key: unless the run knows all
 * that was posted, a message is first looked for by its mark.
 */
final class PostedMessages {
  private static final Logger LOG = LoggerFactory.getLogger(PostedMessages.class);
  private static final Set<String> BLOCKS_REFUSED =
      Set.of("invalid_blocks", "invalid_blocks_format", "msg_blocks_too_long", "msg_too_long");

  /** The allowed difference between Slack's clock and ours. */
  private static final Duration SKEW = Duration.ofMinutes(5);

  private final SlackApi slack;
  private final SlackTurns turns;
  private final Announcement announcement;
  private final String channel;
  private final boolean complete;
  private final Locale language;
  private final SortedMap<String, Posted> places = new TreeMap<>();

  /** A message as it is to be; it cannot have been posted before {@code since}. */
  record Wanted(String key, String step, SlackMessage message, Instant since) {}

  PostedMessages(
      SlackApi slack,
      SlackTurns turns,
      Announcement announcement,
      String channel,
      boolean complete,
      Locale language) {
    this.slack = slack;
    this.turns = turns;
    this.announcement = announcement;
    this.channel = channel;
    this.complete = complete;
    this.language = language;
    announcement
        .messages()
        .forEach((key, text) ->
            Posted.parse(text)
                .filter(one -> one.channel().equals(channel))
                .ifPresent(one -> places.put(key, one)));
  }

  boolean has(String key) {
    return places.containsKey(key);
  }

  List<String> open() {
    return places.keySet().stream().filter(key -> !at(key).closed()).toList();
  }

  Announced answer(Optional<Duration> again) {
    return new Announced(
        Maps.transformValues(places, Posted::text),
        again.map(after -> new Announced.Later(after, complete)));
  }

  /** Posts a message that is not there. */
  void post(Wanted wanted) throws NotYet {
    boolean reply = !wanted.key().equals(RunThread.RUN);
    if (has(wanted.key()) || (reply && !has(RunThread.RUN))) {
      return;
    }
    boolean needsResponders = reply && !wanted.key().startsWith(ThreadOutput.KEY);
    SlackApi.Place place =
        new SlackApi.Place(
            channel,
            reply ? Optional.of(at(RunThread.RUN).ts()) : Optional.empty(),
            needsResponders);
    MessageMetadata mark = mark(wanted.key(), wanted.step());
    Limit here = Limit.ofChannel(channel);
    takeTurn(complete ? List.of(Limit.POSTS, here) : List.of(Limit.POSTS, Limit.READS, here));
    try {
      Optional<Message> lost =
          complete
              ? Optional.empty()
              : under(Limit.READS, () -> slack.find(place, mark::isOn, wanted.since().minus(SKEW)));
      places.put(
          wanted.key(),
          lost.isPresent()
              ? new Posted(channel, lost.get().getTs(), "unknown")
              : new Posted(
                  channel,
                  send(here, wanted.message(), message -> slack.post(place, message, mark)),
                  wanted.message().digest()));
    } catch (SlackFailure e) {
      if (!e.word().equals("thread_not_found")
          || !announcement.messages().containsValue(at(RunThread.RUN).text())) {
        throw e;
      }
      places.remove(RunThread.RUN);
    }
  }

  /** Brings a message up to date; one that somebody has deleted is forgotten. */
  void update(Wanted wanted) throws NotYet {
    if (has(wanted.key()) && !at(wanted.key()).shows().equals(wanted.message().digest())) {
      rewrite(wanted.key(), wanted.step(), wanted::message, wanted.message().digest());
    }
  }

  void close(String key, String step, Supplier<SlackMessage> last) throws NotYet {
    rewrite(key, step, last, Posted.CLOSED);
  }

  /** A reply as Slack has it; empty if somebody has deleted it. */
  Optional<Message> shown(String key) {
    return under(Limit.UPDATES, () -> slack.reply(channel, at(RunThread.RUN).ts(), at(key).ts()));
  }

  private void rewrite(String key, String step, Supplier<SlackMessage> content, String shows)
      throws NotYet {
    takeTurn(List.of(Limit.UPDATES));
    Posted posted = at(key);
    try {
      places.put(
          key,
          send(
              Limit.UPDATES,
              content.get(),
              message -> {
                slack.update(channel, posted.ts(), message, mark(key, step));
                return posted.showing(shows);
              }));
    } catch (SlackFailure e) {
      if (!e.notFound() || e.word().equals("channel_not_found")) {
        throw e;
      }
      places.remove(key);
    }
  }

  /**
   * Without its blocks an approval request has no buttons either: nobody approves what was not
   * shown.
   */
  private <T> T send(Limit limit, SlackMessage message, Function<SlackMessage, T> call) {
    try {
      return under(limit, () -> call.apply(message));
    } catch (SlackFailure e) {
      if (!BLOCKS_REFUSED.contains(e.word())) {
        throw e;
      }
      String run = announcement.view().id();
      LOG.warn("Slack refused the blocks of a message of {} ({}); it gets the text", run, e.word());
      String hint =
          Text.of("chat.run.plain", SlackText.code(SlackApp.COMMAND + " show " + run, 300))
              .in(language);
      return under(limit, () -> call.apply(message.withoutBlocks(hint)));
    }
  }

  private <T> T under(Limit limit, Supplier<T> call) {
    try {
      return call.get();
    } catch (SlackFailure e) {
      if (e.failure() instanceof TargetFailure.Refused refused) {
        refused.retryAfter().ifPresent(time -> turns.close(limit, time));
      }
      throw e;
    }
  }

  private void takeTurn(List<Limit> limits) throws NotYet {
    if (announcement.complete().isPresent()) {
      turns.take(announcement.run().firstRunId(), limits);
    }
  }

  private Posted at(String key) {
    return Objects.requireNonNull(places.get(key), key);
  }

  /** By the first execution: a workflow id returns when an alert fires again. */
  private MessageMetadata mark(String key, String step) {
    return new MessageMetadata(
        announcement.run().workflowId(), step, announcement.run().firstRunId() + ":" + key);
  }
}
