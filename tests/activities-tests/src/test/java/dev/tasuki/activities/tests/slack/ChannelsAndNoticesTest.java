package dev.tasuki.activities.tests.slack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.recipient.Addressees;
import dev.tasuki.activities.slack.IncidentRouting;
import dev.tasuki.activities.slack.OpenChannelHandler;
import dev.tasuki.activities.slack.PostMessageHandler;
import dev.tasuki.activities.slack.SendNotificationHandler;
import dev.tasuki.catalogue.slack.OpenChannel;
import dev.tasuki.catalogue.systems.SendNotification;
import dev.tasuki.configuration.policy.Contact;
import dev.tasuki.configuration.policy.Group;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.SlackFixture;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ChannelsAndNoticesTest {
  private static final OpenChannel.Input INCIDENT =
      new OpenChannel.Input(
          "inc-1", true, List.of("@sre", "left", "nobody"), "<!channel> " + "&".repeat(200));

  @AutoClose private final SlackFixture fixture;
  private final Addressees people;

  ChannelsAndNoticesTest() throws IOException {
    fixture = new SlackFixture();
    Contact japanese =
        new Contact(Optional.empty(), Optional.empty(), Optional.of(Locale.JAPANESE));
    Map<String, Member> members =
        Map.of(
            "alice",
                new Member(
                    "alice",
                    Optional.of(SlackFixture.ALICE),
                    List.of(),
                    Optional.empty(),
                    japanese),
            "bob", new Member("bob", Optional.of(SlackFixture.BOB), List.of()),
            "left", new Member("left", Optional.of("U0LEFT"), List.of()),
            "nobody", new Member("nobody", Optional.empty(), List.of()));
    people =
        new Addressees(
            new People(
                new TreeMap<>(members),
                new TreeMap<>(Map.of("@sre", new Group("@sre", List.of("alice", "bob"))))),
            Locale.ENGLISH,
            InstantSource.system());
  }

  private OpenChannel.Output open(OpenChannel.Input input) {
    return new OpenChannelHandler(fixture.api, people)
        .act(input, PostMessageTest.attempt(fixture, 1))
        .output();
  }

  @Test
  void afterALostAnswerAndARateLimitTheSameChannelIsCompleted() {
    Barrier hold = fixture.slack.hold("conversations.create", Moment.AFTER_EFFECT);
    assertThatThrownBy(() -> open(INCIDENT))
        .hasMessageContaining("no answer to conversations.create");
    hold.release();
    fixture.slack.throttle("conversations.invite", 1, 7);
    assertThatThrownBy(() -> open(INCIDENT)).hasMessageContaining("wait 7 s");
    assertThat(open(INCIDENT))
        .extracting("changed", "notInvited")
        .containsExactly(true, List.of("left", "nobody"));
    assertThat(open(INCIDENT).changed()).isFalse();
    assertThat(List.of("conversations.create", "conversations.setTopic"))
        .allMatch(method -> fixture.slack.count(method) == 1);
    assertThat(fixture.slack.calls().toString()).contains("&lt;!channel&gt;");
  }

  @Test
  void aChannelThatIsPublicOrNotTheAppsIsNotTaken() {
    for (int i = 3; i > 0; i--) {
      open(new OpenChannel.Input("inc-" + i, false, List.of(), ""));
    }
    assertThatThrownBy(() -> open(INCIDENT)).hasMessageContaining("restricted: true");
    assertThatThrownBy(() -> open(new OpenChannel.Input("ops", false, List.of("bob"), "")))
        .hasMessageContaining("invite the app");
    assertThat(fixture.slack.count("conversations.invite")).isZero();
  }

  @Test
  void eachPersonIsMentionedBeforeTheirLanguageInOneMessageThatIsFoundAgain() {
    SendNotificationHandler handler =
        new SendNotificationHandler(
            new PostMessageHandler(fixture.api, SlackFixture.CHANNEL, IncidentRouting.NONE),
            people);
    SendNotification.Input input =
        new SendNotification.Input(
            List.of("@sre", "nobody"),
            "Over <!here>" + "&".repeat(1_400),
            "復旧" + "*".repeat(1_400),
            "");
    Attempt attempt = PostMessageTest.attempt(fixture, 1);
    assertThat(handler.probe(input, attempt)).isInstanceOf(ProbeAnswer.DidNotHappen.class);
    handler.act(input, attempt);
    assertThat(fixture.slack.messages())
        .singleElement()
        .extracting(ChannelMessage::blocks)
        .asString()
        .containsSubsequence("<@U0ALICE>", "復旧", "<@U0BOB> nobody", "Over &lt;!here&gt;");
    assertThat(handler.probe(input, attempt)).isInstanceOf(ProbeAnswer.Happened.class);
  }
}
