package dev.tasuki.activities.tests.slack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.notice.OwnerNotices;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.slack.TellNotice;
import dev.tasuki.activities.webhook.ChatWebhooks;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.notice.Notice;
import dev.tasuki.protocol.notice.NoticeRequest;
import dev.tasuki.protocol.notice.OwnerNotice;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.start.Target;
import dev.tasuki.sandbox.slack.SlackFixture;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TellNoticeTest {
  private static NoticeRequest notice(String why) {
    return new NoticeRequest(
        "tasuki-memory:x",
        "first-run",
        Instant.now(),
        new Notice(
            Notice.Kind.ALERT,
            "KubeNodeNotReady",
            "node-replace",
            Optional.of(RunbookError.PARAMETER_INVALID),
            Text.unkeyed(why),
            "/runbook start node-replace"));
  }

  @Test
  void oneMessageSaysWhichRunbookWasMeantAndWhyNothingWasStarted() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      TellNotice tell = new TellNotice(fixture.api, SlackFixture.CHANNEL, Locale.ENGLISH);
      NoticeRequest notice = notice("the alert has no label \"node\" <!channel>");
      assertThat(tell.run(notice)).isEqualTo(tell.run(notice));
      assertThat(fixture.slack.messages()).hasSize(1);
      assertThat(Json.write(fixture.slack.messages().getFirst().blocks()))
          .contains("Nothing was started", "KubeNodeNotReady", "no label", "TSK303")
          .contains("/runbook start node-replace")
          .doesNotContain("<!channel");
    }
  }

  @Test
  void anOwnerIsMentionedOnceInTheFirstChannelThatWorksAndInItsLanguage() throws Exception {
    String routing =
        "signing-secrets: [env:SIGNING], channels: [{ channel: C0GONE, runbooks: [disk] }, { channel: C0SANDBOX, runbooks: [other], language: ja }]";
    OwnerNotice notice =
        new OwnerNotice(
            Optional.empty(),
            Target.none(),
            List.of("@sre-oncall"),
            Text.of("scheduled.lost"),
            List.of(Text.literal("<!channel>")),
            Optional.empty());
    NoticeRequest request =
        new NoticeRequest(
            "tasuki-memory:x", "first-run", Instant.now(), Notice.ofSchedule("disk", notice));
    try (SlackFixture fixture = new SlackFixture(Duration.ofSeconds(30), routing)) {
      ChatWebhooks webhooks =
          new ChatWebhooks(
              new Systems(fixture.configuration.systems(), Secrets.of(Map.of())::find));
      var tell =
          new OwnerNotices(fixture.configuration, webhooks, fixture.clock)
              .toSlack(fixture.api, fixture.configuration.slack().orElseThrow());

      assertThat(tell.run(request)).isEqualTo(tell.run(request));
      assertThat(fixture.slack.messages()).hasSize(1);
      assertThat(Json.write(fixture.slack.messages().getFirst().blocks()))
          .contains("<@U0ALICE>", "結果は分かりません")
          .doesNotContain("U0BOB", "<!channel");
    }
  }

  @Test
  void aLostRecordOfPausesIsSaidWithHowToGoOn() throws Exception {
    Notice lost =
        new Notice(
            Notice.Kind.SWITCHES,
            "",
            "",
            Optional.of(RunbookError.SWITCHES_UNKNOWN),
            Switchboard.LOST,
            "tasuki resume --all");
    try (SlackFixture fixture = new SlackFixture()) {
      new TellNotice(fixture.api, SlackFixture.CHANNEL, Locale.JAPANESE)
          .run(new NoticeRequest("tasuki-memory:x", "first-run", Instant.now(), lost));
      assertThat(Json.write(fixture.slack.messages().getFirst().blocks()))
          .contains("全体が一時停止中です", "完全には復元できませんでした", "TSK432", "tasuki resume --all");
    }
  }

  @Test
  void itIsSaidInJapaneseWithTheMeaningOfTheCode() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      new TellNotice(fixture.api, SlackFixture.CHANNEL, Locale.JAPANESE)
          .run(notice("x".repeat(5_000)));
      assertThat(fixture.slack.calls()).allMatch(call -> call.error().isEmpty());
      assertThat(Json.write(fixture.slack.messages().getFirst().blocks())).contains("何も開始していません");
    }
  }
}
