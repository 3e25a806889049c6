package dev.tasuki.activities.slack;

import com.slack.api.model.Conversation;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.recipient.Addressees;
import dev.tasuki.catalogue.slack.OpenChannel;
import dev.tasuki.catalogue.slack.OpenChannel.Input;
import dev.tasuki.catalogue.slack.OpenChannel.Output;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Opens a channel or takes the one of that name, and adds what it lacks: topic and users. */
public final class OpenChannelHandler implements PreparingHandler<Input, Output> {
  private static final int LONGEST_TOPIC = 250;

  private final SlackChannels channels;
  private final Addressees people;

  public OpenChannelHandler(SlackApi slack, Addressees people) {
    this.channels = new SlackChannels(slack);
    this.people = people;
  }

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    List<Member> invited = people.of(input.invite(), attempt.call().target());
    List<Text> effects = new ArrayList<>();
    effects.add(Text.of(input.restricted() ? "channel.private" : "channel.public", input.name()));
    if (!invited.isEmpty()) {
      effects.add(
          Text.of(
              "channel.invites",
              invited.stream().map(Member::name).collect(Collectors.joining(", "))));
    }
    Optional<Conversation> there = find(input);
    return Prepared.inSteps(
        Map.of(OpenChannel.INVITED, users(invited)),
        () -> effects,
        () -> open(input, there, invited, attempt));
  }

  private Outcome<Output> open(
      Input input, Optional<Conversation> there, List<Member> invited, Attempt attempt) {
    if (there.isEmpty()) {
      attempt.sending();
    }
    Conversation channel = there.orElseGet(() -> create(input, attempt));
    String id = channel.getId();
    boolean hasTopic = channel.getTopic() != null && !channel.getTopic().getValue().isEmpty();
    boolean setsTopic = !hasTopic && !input.topic().isBlank();
    if (setsTopic) {
      attempt.fence();
      channels.setTopic(id, SlackText.shown(SlackText.line(input.topic(), LONGEST_TOPIC)));
    }
    List<Member> before = outside(id, invited);
    List<Member> after = before;
    if (!users(before).isEmpty()) {
      attempt.fence();
      channels.invite(id, users(before));
      after = outside(id, before);
    }
    boolean changed =
        there.isEmpty() || attempt.sentBefore() || setsTopic || after.size() < before.size();
    return new Outcome<>(
        new Output(
            changed,
            id,
            "https://slack.com/app_redirect?channel=" + id,
            after.stream().map(Member::name).limit(100).toList()),
        changed);
  }

  private Conversation create(Input input, Attempt attempt) {
    attempt.fence();
    return channels
        .create(input.name(), input.restricted())
        .or(() -> find(input))
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.TARGET_DENIED, Text.of("channel.archived", input.name())));
  }

  /**
   * A private matter stays out of a public channel, and nobody is let into a private one by
   * mistake.
   */
  private Optional<Conversation> find(Input input) {
    Optional<Conversation> found = channels.find(input.name());
    if (found.isPresent() && found.get().isPrivate() != input.restricted()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("channel.other-kind", input.name(), input.restricted()));
    }
    return found;
  }

  private List<Member> outside(String channel, List<Member> wanted) {
    List<String> inside = wanted.isEmpty() ? List.of() : channels.members(channel);
    return wanted.stream()
        .filter(member -> member.slackUser().filter(inside::contains).isEmpty())
        .toList();
  }

  private static List<String> users(List<Member> members) {
    return members.stream().flatMap(member -> member.slackUser().stream()).toList();
  }
}
