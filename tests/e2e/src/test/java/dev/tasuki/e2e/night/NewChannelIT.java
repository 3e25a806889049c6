package dev.tasuki.e2e.night;

import static dev.tasuki.sandbox.DemoPerson.HANAKO;
import static dev.tasuki.sandbox.DemoPerson.JIRO;
import static dev.tasuki.sandbox.DemoPerson.TARO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.slack.Gestures;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is typed in a restricted incident's channel, before all of Tasuki knows that channel. */
final class NewChannelIT {
  private static final String SECRET = RestrictedNight.SECRET;
  private static final String LINE = "node-empty node=node-1 reason=\"" + SECRET + "\"";
  private static final String DRY_RUN = "start " + LINE + " target=prod-a";

  @TempDir private Path folder;

  @Test
  void noRunEndsUpOutsideTheIncident() throws Exception {
    try (SkippingStage stage = new SkippingStage(folder)) {
      Responders people = new Responders(stage);
      Barrier invited = stage.slack().hold("conversations.invite", Moment.AFTER_EFFECT);
      open(stage);
      invited.awaitReached(Responders.PATIENCE);
      String taro = stage.person(TARO).slackUser();
      String channel =
          stage.slack().channels(taro).keySet().stream()
              .filter(stage.slack()::isPrivate)
              .findFirst()
              .orElseThrow();
      assertThat(told(stage.slack().as(taro).in(channel))).contains("still getting its channel");

      // The register learns of the channel only after the first page is posted there.
      Barrier paged = stage.slack().hold("chat.postMessage", Moment.AFTER_EFFECT);
      invited.release();
      paged.awaitReached(Responders.PATIENCE);
      IncidentView incident = people.attend(SECRET);
      String run = people.start(TARO, LINE);
      paged.release();
      assertThat(people.get("/api/v1/runs/" + Responders.encoded(run), JIRO).body())
          .contains("TSK")
          .doesNotContain(SECRET);
      people.incident("it has the run", it -> it.runs().size() == 1);

      invite(stage, JIRO, channel);
      assertThat(people.type(JIRO, DRY_RUN))
          .contains("an incident that you may not view")
          .doesNotContain(incident.id());
    }
  }

  @Test
  void anIncidentThatGetsNoChannelBlocksOtherChannelsOnlyAtFirst() throws Exception {
    try (SkippingStage stage = new SkippingStage(folder)) {
      stage.slack().takeScope("groups:write");
      String elsewhere = stage.slack().addChannel("elsewhere");
      Gestures taro = stage.slack().as(stage.person(TARO).slackUser()).in(elsewhere);
      open(stage).awaitTold("INC-");
      assertThat(told(taro)).contains("still getting its channel");

      stage.skip(Duration.ofMinutes(6));
      taro.command(DRY_RUN);
      assertThat(taro.awaitTold("Started").toString()).contains("node-empty:prod-a");
    }
  }

  private static Gestures open(NightStage stage) throws InterruptedException {
    Gestures hanako = stage.slack().as(stage.person(HANAKO).slackUser());
    hanako.command("incident open SEV2 " + SECRET);
    hanako.awaitWindow(SECRET);
    hanako.fill("restricted", "@csirt").fill("target", "prod-a").submit();
    return hanako;
  }

  /** As any member of a private channel can. */
  private static void invite(NightStage stage, String person, String channel) {
    String form = "channel=" + channel + "&users=" + stage.person(person).slackUser();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(stage.slack().api()).resolve("conversations.invite"))
            .header("Authorization", "Bearer " + SkippingStage.SECRET)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form));
    assertThat(Responders.send(request).body()).contains("\"ok\":true");
  }

  private static String told(Gestures person) throws InterruptedException {
    person.command(DRY_RUN);
    return person.awaitTold("TSK").toString();
  }
}
