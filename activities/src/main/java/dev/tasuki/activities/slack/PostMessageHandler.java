package dev.tasuki.activities.slack;

import com.slack.api.model.Message;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.catalogue.slack.PostMessage.Input;
import dev.tasuki.catalogue.slack.PostMessage.Output;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.run.DrillMark;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Posts one message. Its metadata carries the step's token, by which a lost attempt is found again.
 */
public final class PostMessageHandler implements PreparingHandler<Input, Output> {
  /** The allowed difference between Slack's clock and ours. */
  private static final Duration SKEW = Duration.ofMinutes(5);

  private final SlackApi slack;
  private final String channel;
  private final IncidentRouting incidents;

  /**
   * Posts for runbooks.
   *
   * @param channel id of the one that is meant where a step names none, and its run belongs to no
   *     incident
   */
  public PostMessageHandler(SlackApi slack, String channel, IncidentRouting incidents) {
    this.incidents = incidents;
    this.slack = slack;
    this.channel = channel;
  }

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    return prepare(input.channel(), SlackMessage.ofText(input.text()), attempt);
  }

  Prepared<Output> prepare(String named, SlackMessage message, Attempt attempt) {
    SlackApi.Place place = places(named, attempt).getFirst();
    // The English mark is a part of the Japanese one too.
    SlackMessage marked = DrillMark.on(message, attempt.proven().occasion(), Locale.ENGLISH);
    return Prepared.change(
        facts(place),
        List.of(Text.of("channel.posts", place.channel())),
        () -> {
          attempt.fence();
          String ts = slack.post(place, marked, mark(attempt.call()));
          return new Output(place.channel(), ts);
        });
  }

  @Override
  public ProbeAnswer probe(Input input, Attempt lost) {
    // The incident may have got its channel since.
    List<SlackApi.Place> places = places(input.channel(), lost);
    Instant since = lost.call().lineage().since().minus(SKEW);
    for (SlackApi.Place place : places) {
      Optional<Message> found = slack.find(place, ours(lost.call()), since);
      if (found.isPresent()) {
        Output output = new Output(place.channel(), found.get().getTs());
        return new ProbeAnswer.Happened(new ActionAnswer(Json.tree(output), true));
      }
    }
    return new ProbeAnswer.DidNotHappen(Text.of("slack.no-message", places.getFirst().channel()));
  }

  private static SortedMap<String, Object> facts(SlackApi.Place place) {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put(dev.tasuki.catalogue.slack.PostMessage.CHANNEL, place.channel());
    return facts;
  }

  private List<SlackApi.Place> places(String named, Attempt attempt) {
    List<String> channels =
        named.isEmpty()
            ? incidents.channels(
                attempt.call().run(), attempt.proven().occasion(), List.of(channel))
            : List.of(named);
    if (channels.isEmpty()) {
      throw new RunbookException(RunbookError.TARGET_UNCONFIGURED, Text.of("incident.post"));
    }
    return channels.stream().map(IncidentChannel::top).toList();
  }

  /**
   * Matches this step's message. If the run was reset, any message that it posted here for this
   * step matches.
   */
  private static Predicate<Message> ours(ActionCall call) {
    return message ->
        MessageMetadata.of(message)
            .filter(mark -> mark.run().equals(call.run().workflowId()))
            .filter(mark -> mark.step().equals(call.step()))
            .filter(mark -> call.made(mark.key()))
            .isPresent();
  }

  private static MessageMetadata mark(ActionCall call) {
    return new MessageMetadata(call.run().workflowId(), call.step(), call.token());
  }
}
