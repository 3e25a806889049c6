package dev.tasuki.activities.tests.slack;

import static dev.tasuki.sandbox.slack.SlackFixture.ALICE;
import static dev.tasuki.sandbox.slack.SlackFixture.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.recipient.Addressees;
import dev.tasuki.activities.slack.IncidentChannel;
import dev.tasuki.activities.slack.IncidentPosts;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.rule.PagingMethod;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.protocol.incident.IncidentCard;
import dev.tasuki.protocol.incident.IncidentDelivery;
import dev.tasuki.protocol.incident.IncidentPosted;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.ChannelPage;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.sandbox.slack.RecordingIncidents;
import dev.tasuki.sandbox.slack.SlackFixture;
import dev.tasuki.sandbox.slack.Views;
import dev.tasuki.slack.incident.IncidentButtons;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class IncidentChannelTest {
  private static final String GROUP = "@sre-oncall";

  @AutoClose private final SlackFixture fixture;
  private final RecordingIncidents incident;
  private final FakeSlack slack;
  private Addressees people;
  private SortedMap<String, String> messages = new TreeMap<>();

  IncidentChannelTest() throws IOException {
    fixture = new SlackFixture(Duration.ofMinutes(1));
    incident = fixture.incidents;
    slack = fixture.slack;
    people = new Addressees(fixture.configuration.people(), Locale.ENGLISH, fixture.clock);
  }

  private String card() {
    IncidentPosted posted =
        new IncidentChannel(fixture.api, people, fixture.configuration)
            .run(new IncidentCard(incident.view(), messages));
    messages = posted.messages();
    incident.channel = posted.channel();
    return posted.channel();
  }

  private IncidentTold call(String key, String... to) {
    IncidentNotice notice =
        new IncidentNotice(
            key,
            IncidentNotice.Kind.CALL,
            List.of(to),
            PagingMethod.SLACK,
            "call-1",
            "",
            Optional.empty(),
            Optional.empty(),
            1,
            fixture.clock.instant());
    return new IncidentPosts(fixture.api, people, fixture.configuration)
        .post(new IncidentDelivery(incident.view(), notice, messages));
  }

  private void announce(String of, Optional<String> restrictedTo) {
    RunView run = Views.asking(fixture.clock.instant(), "Drain it?", 1);
    Occasion occasion = occasion(of, restrictedTo);
    fixture.announcer.run(
        new Announcement(run, Views.REFERENCE, new TreeMap<>()).on(Optional.of(occasion)));
  }

  private static Occasion occasion(String of, Optional<String> restrictedTo) {
    return new Occasion(of, false, restrictedTo, Optional.of("SEV2").filter(_ -> !of.isEmpty()));
  }

  @Test
  void whereverItIsCutOffThereIsOneChannelWithOnePinnedCard() {
    for (String method :
        List.of("chat.postMessage", "pins.add", "conversations.setTopic", "conversations.invite")) {
      slack.throttle(method, 1, 7);
      assertThatThrownBy(this::card).hasMessageContaining("before " + method);
    }
    String channel = card();
    assertThat(slack.channels(BOB).values()).containsExactly("ops", "inc-2026-0142");
    assertThat(slack.pinned(channel)).hasSize(1).isEqualTo(slack.messages(channel));
    assertThat(slack.members(channel)).contains(ALICE, BOB);
    assertThat(slack.messages()).singleElement().asString().contains("<#" + channel + ">");

    int calls = slack.calls().size();
    card();
    assertThat(slack.calls()).as("nothing has changed").hasSize(calls);

    slack.delete(slack.pinned(channel).getFirst().ts());
    incident.title = "Search fails";
    card();
    assertThat(slack.pinned(channel)).singleElement().asString().contains("Search fails");
  }

  @Test
  void theLongestAndMostMarkedCardIsTakenAndCallsNobody() {
    incident.title = "<!channel> *障害* " + "&".repeat(280);
    IncidentRun run = IncidentRun.of(Views.asking(fixture.clock.instant(), incident.title, 1));
    incident.runs = Collections.nCopies(200, run);
    ChannelMessage card = slack.pinned(card()).getFirst();
    assertThat(card.text()).doesNotContain("<!channel>");
    assertThat(card.blocks().toString())
        .contains(RunButtons.DETAILS, IncidentButtons.of("acknowledge"));
  }

  @Test
  void theCardNamesAWaitingRunOnceByItsTitleAndShowsTimesInTheZoneOfTheReader() {
    incident.runs = List.of(IncidentRun.of(Views.asking(fixture.clock.instant(), "Drain it?", 1)));

    ChannelMessage card = slack.pinned(card()).getFirst();

    String seen = new ChannelPage().channel(List.of(card)).replaceAll("<[^>]*>", " ");
    assertThat(seen)
        .containsOnlyOnce("Replace a node")
        .containsOnlyOnce("Drain it?")
        .contains("SEV2", "investigating", "Failed rollback D1")
        .doesNotContain(Views.RUN, "Missing from the report");
    assertThat(Json.write(card.blocks())).contains("<!date^").doesNotContain(" UTC");
  }

  @Test
  void aNoticeIsPostedOnceAndGoesToTheUsualChannelOnceItsOwnIsArchived() {
    String channel = card();
    call("one", GROUP);
    assertThat(call("one", GROUP).reached()).containsExactly("alice");
    assertThat(slack.messages(channel)).hasSize(2).last().asString().contains("<@" + ALICE + ">");
    slack.faults().archive(channel);
    call("two", "bob");
    assertThat(slack.messages()).last().asString().contains("<@" + BOB + ">");
    incident.title = "Search fails";
    slack.faults().refuse("conversations.create", 1, "restricted_action");
    assertThat(card()).isEqualTo(SlackFixture.CHANNEL);
  }

  @Test
  void whoCannotBeInvitedIsReportedAndTheOthersAreCalled() {
    String channel = card();
    People known = people.people();
    SortedMap<String, Member> members = new TreeMap<>(known.members());
    members.put(
        "gone",
        Json.read(
            Json.write(people.person("bob")).replace(BOB, "U0GONE").replace("bob", "gone"),
            Member.class));
    people = new Addressees(new People(members, known.groups()), Locale.ENGLISH, fixture.clock);
    for (int attempt = 1; attempt <= 2; attempt++) {
      IncidentTold told = call("one", "gone", "bob");
      assertThat(told.reached()).containsExactly("bob");
      assertThat(Text.inEnglish(told.missedTexts()))
          .containsExactly("gone could not be invited to the channel of the incident");
    }
    assertThat(slack.messages(channel)).hasSize(2);
  }

  @Test
  void anAppWithoutTheNewScopesShowsTheCardInTheUsualChannel() {
    slack.takeScope("channels:manage");
    slack.takeScope("pins:write");
    assertThat(card()).isEqualTo(SlackFixture.CHANNEL);
    assertThat(slack.messages()).singleElement().asString().contains("Checkout fails");
  }

  @Test
  void aRestrictedIncidentAndItsRunsStayInAPrivateChannelThatTheAppHasMade() {
    incident.restrictedTo = GROUP;
    String prepared = slack.addChannel("inc-2026-0142", true, BOB);
    assertThatThrownBy(() -> call("early", GROUP)).hasMessageContaining("no channel");
    assertThatThrownBy(() -> announce(RecordingIncidents.ID, Optional.of(GROUP)))
        .hasMessageContaining("no channel");
    String channel = card();
    assertThat(Text.inEnglish(call("one", "bob").missedTexts())).hasSize(1);
    announce(RecordingIncidents.ID, Optional.of(GROUP));
    assertThat(slack.messages(channel).toString()).contains("Drain it?");
    assertThat(slack.channels(ALICE)).containsKey(channel);
    assertThat(slack.channels(BOB)).doesNotContainKey(channel);

    slack.faults().archive(channel);
    assertThat(Text.inEnglish(call("two", GROUP).missedTexts()))
        .singleElement()
        .asString()
        .contains("is_archived");
    assertThat(slack.messages(prepared)).isEmpty();
    assertThat(slack.messages()).isEmpty();
  }

  @Test
  void withoutAPrivateChannelNothingRestrictedIsInSlack() {
    incident.restrictedTo = GROUP;
    slack.takeScope("groups:write");
    assertThat(card()).isEmpty();
    assertThat(Text.inEnglish(call("one", GROUP).missedTexts()))
        .containsExactly("the incident has no channel in Slack");
    announce("", Optional.of(GROUP));
    assertThat(slack.count("chat.postMessage")).isZero();
  }

  @Test
  void aRunAsksInTheChannelOfItsIncidentUnlessItIsHiddenFromIt() {
    String channel = card();
    announce(RecordingIncidents.ID, Optional.of("@organisers"));
    assertThat(slack.messages(channel)).hasSize(1);
    announce(RecordingIncidents.ID, Optional.empty());
    assertThat(slack.messages(channel).toString()).contains("Drain it?");
    assertThat(slack.messages().toString()).doesNotContain("Drain it?");
  }

  @Test
  void whereSlackFailsARestrictedRunPagesOnlyItsGroup() {
    incident.restrictedTo = "@csirt";
    slack.faults().archive(card());
    RunView run =
        Views.asking(fixture.clock.instant().minus(Duration.ofMinutes(10)), "Drain it?", 1);
    Announcement asking =
        new Announcement(run, Views.REFERENCE, new TreeMap<>())
            .on(Optional.of(occasion(RecordingIncidents.ID, Optional.of("@csirt"))));
    assertThatThrownBy(() -> fixture.announcer.run(asking)).hasMessageContaining("is_archived");
    assertThat(fixture.paged).extracting(PageRequest::groups).containsExactly(List.of("@csirt"));
    assertThat(slack.messages()).isEmpty();
  }

  @Test
  void theCardHasTheCauseThatARunHasFound() {
    Text summary = Text.translated("web crashes <!channel>", "");
    RunFinding.FoundFault fault =
        new RunFinding.FoundFault(
            "crash",
            "shop",
            "Deployment/web",
            "",
            "",
            summary,
            List.of(),
            Optional.empty(),
            summary,
            "",
            "");
    RunFinding finding =
        new RunFinding(
            Instant.EPOCH,
            List.of(),
            Optional.empty(),
            List.of(fault),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty());
    IncidentRun run =
        IncidentRun.of(
            Views.asking(fixture.clock.instant(), "Drain it?", 1)
                .withFinding(Optional.of(finding)));
    incident.runs = List.of(run.brief());
    assertThat(Json.write(slack.pinned(card()).getFirst().blocks()))
        .contains("*Suspected cause:* web crashes &lt;!channel&gt;", run.title() + ")");
  }
}
