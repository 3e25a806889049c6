package dev.tasuki.slack;

import com.slack.api.model.Message;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.Prepared;
import dev.tasuki.activity.PreparingHand;
import dev.tasuki.attempt.ActionAnswer;
import dev.tasuki.attempt.ActionCall;
import dev.tasuki.attempt.ProbeAnswer;
import dev.tasuki.blockkit.SlackMessage;
import dev.tasuki.catalogue.slack.PostMessage.Input;
import dev.tasuki.catalogue.slack.PostMessage.Output;
import dev.tasuki.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Posts one message. Its metadata carries the step's token, by which a lost attempt is found again.
 */
public final class PostMessageHand implements PreparingHand<Input, Output> {
  /** Slack's clock and ours. */
  private static final Duration SKEW = Duration.ofMinutes(5);

  private final SlackApi slack;
  private final String channel;

  /**
   * Posts for runbooks.
   *
   * @param channel id of the one that is meant where a step names none
   */
  public PostMessageHand(SlackApi slack, String channel) {
    this.slack = slack;
    this.channel = channel;
  }

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    return prepare(input.channel(), SlackMessage.ofText(input.text()), attempt);
  }

  Prepared<Output> prepare(String named, SlackMessage message, Attempt attempt) {
    SlackApi.Place place = place(named);
    return Prepared.change(
        facts(place),
        List.of("posts a message to channel " + place.channel()),
        () -> {
          attempt.fence();
          String ts = slack.post(place, message, mark(attempt.call()));
          return new Output(place.channel(), ts);
        });
  }

  @Override
  public ProbeAnswer probe(Input input, Attempt lost) {
    SlackApi.Place place = place(input.channel());
    Instant since = lost.call().lineage().since().minus(SKEW);
    Optional<Message> found = slack.find(place, ours(lost.call()), since);
    if (found.isEmpty()) {
      return new ProbeAnswer.DidNotHappen(
          "channel " + place.channel() + " has no message with this step's token");
    }
    Output output = new Output(place.channel(), found.get().getTs());
    return new ProbeAnswer.Happened(new ActionAnswer(Json.tree(output), true));
  }

  private static SortedMap<String, Object> facts(SlackApi.Place place) {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put(dev.tasuki.catalogue.slack.PostMessage.CHANNEL, place.channel());
    return facts;
  }

  private SlackApi.Place place(String named) {
    String where = named.isEmpty() ? channel : named;
    return new SlackApi.Place(where, Optional.empty(), false);
  }

  /** Of a run that was set back, whatever it posted here for this step. */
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
