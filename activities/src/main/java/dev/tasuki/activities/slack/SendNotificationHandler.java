package dev.tasuki.activities.slack;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.recipient.Addressees;
import dev.tasuki.catalogue.slack.PostMessage;
import dev.tasuki.catalogue.slack.PostMessage.Output;
import dev.tasuki.catalogue.systems.SendNotification.Input;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Mentions users in one message, each before the text in their language. */
public record SendNotificationHandler(PostMessageHandler posting, Addressees people)
    implements PreparingHandler<Input, Output> {
  /** More mentions would not fit into one message beside the longest texts. */
  private static final int MOST_PEOPLE = 100;

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    List<Member> members = people.of(input.to(), attempt.call().target());
    if (members.isEmpty() || members.size() > MOST_PEOPLE) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID, Text.of("notify.too-many", members.size(), MOST_PEOPLE));
    }
    Map<String, List<String>> readers = new LinkedHashMap<>();
    for (Member member : members) {
      String text =
          people.readsJapanese(member) && !input.ja().isBlank() ? input.ja() : input.text();
      readers
          .computeIfAbsent(text, _ -> new ArrayList<>())
          .add(
              member
                  .slackUser()
                  .map(user -> "<@" + user + ">")
                  .orElseGet(() -> SlackText.line(member.name(), 24)));
    }
    List<Block> blocks = new ArrayList<>();
    readers.forEach((text, mentions) -> {
      blocks.add(Block.Section.of(String.join(" ", mentions)));
      blocks.add(Block.Section.of(SlackText.lines(text, Block.Section.LONGEST)));
    });
    String preview =
        SlackText.lines(String.join("\n", readers.keySet()), SlackMessage.LONGEST_TEXT);
    return posting.prepare(input.channel(), SlackMessage.of(preview, blocks), attempt);
  }

  @Override
  public ProbeAnswer probe(Input input, Attempt lost) {
    return posting.probe(new PostMessage.Input(input.channel(), input.text()), lost);
  }
}
