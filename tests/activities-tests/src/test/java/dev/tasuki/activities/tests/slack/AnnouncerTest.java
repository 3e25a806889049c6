package dev.tasuki.activities.tests.slack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.slack.SlackFailures;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.ChannelPage;
import dev.tasuki.sandbox.slack.SlackFixture;
import dev.tasuki.sandbox.slack.Views;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.slack.run.RunMessage;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AnnouncerTest {
  private final Instant now = Instant.now();

  @Test
  void keepsOneMessagePerRunAndUpdatesIt() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      var known = fixture.announce(Views.running(now, "node n1 is ill"), new TreeMap<>());
      var again = fixture.announce(Views.running(now, "node n2 is ill"), known);
      assertThat(fixture.slack.messages()).hasSize(1);
      assertThat(Json.write(fixture.slack.messages().getFirst().blocks()))
          .contains("node n2 is ill", "What is wrong", RunButtons.DETAILS, Views.RUN);
      assertThat(fixture.announce(Views.running(now, "node n2 is ill"), again)).isEqualTo(again);
      assertThat(fixture.slack.count("chat.update")).isEqualTo(1);
    }
  }

  @Test
  void showsAStepThatNobodyNamedOnlyWhereSomethingIsWrong() throws Exception {
    RunView view = Views.running(now, "ill");
    SortedMap<String, StepState> steps = new TreeMap<>();
    steps.put("assert-1", StepState.DONE);
    steps.put("each.0/assert-2", StepState.RUNNING);
    steps.put("enough", StepState.DONE);
    RunMessage message = english();
    assertThat(Json.write(message.details(Views.withSteps(view, steps))))
        .doesNotContain("a check", "enough", "assert-1", "assert-2");
    steps.put("each.0/assert-2", StepState.HELD);
    assertThat(Json.write(message.details(Views.withSteps(view, steps))))
        .containsOnlyOnce("a check")
        .contains("‖ a check")
        .doesNotContain("assert-");
  }

  @Test
  void callsRespondersAboutWhatIsLeftOpenAndSaysWhenItIsClosed() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      var known = fixture.announce(Views.leftOpen(now), new TreeMap<>());
      assertThat(fixture.slack.messages().getFirst().text().lines().toList().get(1))
          .contains("Security group sg-1");
      assertThat(fixture.slack.messages().getLast().text())
          .startsWith("Needs attention")
          .contains("<@");
      fixture.announce(Views.running(now, ""), known);
      assertThat(fixture.slack.messages()).hasSize(2);
      assertThat(fixture.slack.messages().getLast().text()).contains("now closed");
    }
  }

  @Test
  void adoptsTheMessageWhoseAnswerGotLost() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      var lost = fixture.announce(Views.running(now, "ill"), new TreeMap<>());

      assertThat(fixture.announce(Views.running(now, "ill"), new TreeMap<>())).isEqualTo(lost);

      assertThat(fixture.slack.messages()).hasSize(1);
      assertThat(fixture.slack.count("chat.postMessage")).isEqualTo(1);
    }
  }

  @Test
  void asksInTheThreadWithTwoButtonsAndDropsThemOnceAnswered() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      var known = fixture.announce(Views.asking(now, "Replace n1?", 1), new TreeMap<>());
      String asked = Json.write(fixture.question().blocks());
      assertThat(asked)
          .contains(
              "Replace n1?", "disruptive", "@sre-oncall", "prod-a", "<!date^", "can be undone")
          .contains(new ApprovalReference(Views.RUN, "replace", 1, Views.DIGEST).text());
      assertThat(fixture.question().broadcast()).isTrue();

      var closed =
          fixture.announce(Views.approved(Views.running(now, "node n1 is NotReady"), 1), known);
      assertThat(Json.write(fixture.question().blocks()))
          .contains("Approved · Replace n1?")
          .doesNotContain("tasuki.approve", "tasuki.deny", "Approval needed", "0 of 1");
      int edits = fixture.question().edits();
      fixture.announce(Views.approved(Views.running(now, "node n1 is NotReady"), 1), closed);
      assertThat(fixture.question().edits()).isEqualTo(edits);
    }
  }

  @Test
  void hostileTextStaysTextAndWithinSlacksLimits() throws Exception {
    String hostile = "<!channel> <script>alert(1)</script> & *x* \u202e" + "&<>🙂".repeat(3000);
    try (SlackFixture fixture = new SlackFixture()) {
      fixture.announce(Views.asking(now, hostile, 60), new TreeMap<>());
      fixture.announce(Views.running(now, hostile), new TreeMap<>());
      assertThat(fixture.slack.calls()).allMatch(call -> call.error().isEmpty());
      for (ChannelMessage message : fixture.slack.messages()) {
        for (var block : message.blocks()) {
          if (!"header".equals(block.get("type")) && !"actions".equals(block.get("type"))) {
            assertThat(Json.write(block)).doesNotContain("\u202e");
            if (!"rich_text".equals(block.get("type"))) { // which has no markup
              assertThat(Json.write(block)).doesNotContain("<!channel", "<script");
            }
          }
        }
      }
      String html = new ChannelPage().channel(fixture.slack.messages());
      assertThat(html).doesNotContain("<script");
      assertThat(html.replace("<mark>@U0ALICE</mark>", "")).doesNotContain("<mark>");
    }
  }

  @Test
  void aThrottledCallSaysHowLongToWait() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      fixture.slack.throttle("chat.postMessage", 1, 7);
      assertThatThrownBy(() -> fixture.announce(Views.running(now, "ill"), new TreeMap<>()))
          .satisfies(e -> {
            Optional<TargetFailure> read = new SlackFailures().read(e);
            assertThat(read.orElseThrow())
                .isInstanceOfSatisfying(
                    TargetFailure.Refused.class,
                    refused -> {
                      assertThat(refused.code().id()).isEqualTo("TSK403");
                      assertThat(refused.retryAfter()).contains(Duration.ofSeconds(7));
                    });
          });
      fixture.announce(Views.running(now, "ill"), new TreeMap<>());
      assertThat(fixture.slack.messages()).hasSize(1);
    }
  }

  @Test
  void aDeletedMessageIsPostedAnew() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      SortedMap<String, String> known =
          fixture.announce(Views.running(now, "ill"), new TreeMap<>());
      fixture.slack.delete(fixture.slack.messages().getFirst().ts());
      fixture.announce(Views.running(now, "worse"), known);
      assertThat(fixture.slack.messages()).hasSize(1);
    }
  }

  @Test
  void speaksJapanese() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      fixture
          .announcer(Locale.JAPANESE)
          .run(
              new dev.tasuki.protocol.activity.Announcement(
                  Views.asking(now, "n1 を交換しますか", 1), Views.REFERENCE, new TreeMap<>()));
      assertThat(Json.write(List.copyOf(fixture.question().blocks()))).contains("承認が必要です", "却下");
    }
  }

  @Test
  void aDiagnosisIsACardWithItsFixAsAButtonAndTheRestBehindDetails() throws Exception {
    RunView view = Views.diagnosed(now, RunState.DONE);
    try (SlackFixture fixture = new SlackFixture()) {
      fixture.announce(view, new TreeMap<>());

      assertThat(Json.write(fixture.slack.messages().getFirst().blocks()))
          .containsSubsequence(
              "*Alert:* ApiErrors: api fails",
              "35 % of requests",
              "*Cause:* api crashes",
              "log line 3",
              "*Basis:* It began with the failures.",
              "Roll api back")
          .contains(RunButtons.FIX)
          .doesNotContain(
              "log line 4", "whole paragraph", "What is wrong", "kubectl", "A node is busy");
    }
    assertThat(Json.write(english().details(view)))
        .contains(
            "log line 4",
            "Service/api → Deployment/api",
            "A node is busy",
            "events",
            "`kubectl logs api-7d9 -c app -n shop`");
  }

  @Test
  void onlyARunThatWasCarriedOutHasTheSymbolOfASuccess() {
    assertThat(english().of(Views.view(now, "", RunState.DONE, StepState.DONE, List.of())).text())
        .startsWith("●");
    assertThat(
            List.of(
                Views.diagnosed(now, RunState.DONE),
                Views.view(now, "", RunState.HANDED_OVER, StepState.DONE, List.of()),
                Views.view(now, "", RunState.NO_ACTION, StepState.DONE, List.of())))
        .allSatisfy(view -> assertThat(english().of(view).text()).doesNotContain("●", "· done"));
  }

  @Test
  void theMessageOfARunDoesNotRepeatItsApprovalRequest() {
    assertThat(english().of(Views.asking(now, "Replace n1?", 1)).toString())
        .contains("approval by 1 of @sre-oncall")
        .doesNotContain("Replace n1?");
  }

  private static RunMessage english() {
    return new RunMessage(Locale.ENGLISH, RunView::id);
  }
}
