package dev.tasuki.sandbox.slack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tasuki.protocol.api.CloseRequest;
import dev.tasuki.protocol.api.FreezeRequest;
import dev.tasuki.protocol.api.RepeatedStart;
import dev.tasuki.protocol.api.ScheduleRequest;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.api.TakeRequest;
import dev.tasuki.runs.signed.BrokenGate;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.ReviewView;
import dev.tasuki.runs.view.loop.ItemGroup;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.runs.view.loop.LeftOut;
import dev.tasuki.runs.view.loop.LoopView;
import dev.tasuki.runs.view.run.StepOutput;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.starter.run.StartChoices;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class SlackCommandsTest {
  @AutoClose private final SlackFixture fixture;
  private final Gestures alice;

  SlackCommandsTest() throws IOException {
    fixture = new SlackFixture();
    alice = fixture.slack.as(SlackFixture.ALICE);
  }

  @Test
  void aCommandThatSlackLacksIsAnsweredWithTheReason() throws Exception {
    assertThat(told("Drill abort ひまわり", "not available")).contains("post only its abort word");
    assertThat(told("incident metrics", "upload files"))
        .contains("Use the console or the terminal.");
  }

  @Test
  void eachOrderIsSentAsItWasTyped() throws Exception {
    told(
        "freezes declare sale --target prod-a,prod-b --until 2027-01-08T18:00+09:00 --approver @sre reason=\"Year-end sale\"",
        "Noted 1");
    told("Freezes LIFT sale", "Noted 2");
    told("breakers close Node-Replace --target prod-a the rule is fixed", "Noted 3");
    told("locks take prod-a/nodes its owner sleeps", "Noted 4");
    told("schedules pause nightly:prod-a migration", "Noted 5");
    told("schedules resume nightly:prod-a it is over", "Noted 6");

    assertThat(fixture.status.orders)
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("clickId")
        .containsExactly(
            new FreezeRequest(
                "declare",
                "sale",
                List.of("prod-a", "prod-b"),
                List.of(),
                Optional.of(Instant.parse("2027-01-08T09:00:00Z")),
                List.of("@sre"),
                "Year-end sale",
                ""),
            new FreezeRequest(
                "lift", "sale", List.of(), List.of(), Optional.empty(), List.of(), "", ""),
            new CloseRequest("node-replace", "prod-a", "the rule is fixed", ""),
            new TakeRequest("prod-a/nodes", "its owner sleeps", ""),
            new ScheduleRequest("nightly:prod-a", true, "migration"),
            new ScheduleRequest("nightly:prod-a", false, "it is over"));
  }

  @Test
  void anIncompleteOrUnclearOrderIsNotSent() throws Exception {
    List<String> lines =
        List.of(
            "freezes declare sale",
            "freezes declare sale prod-a it is the sale",
            "freezes declare sale reason=x --until tomorrow",
            "freezes lift",
            "freezes lft sale",
            "breakers close node-replace fixed",
            "breakers close node-replace --target prod-a",
            "locks take prod-a/nodes",
            "locks tak prod-a/nodes now",
            "schedules pause nightly",
            "schedules readiness now",
            "alerts test");
    for (String line : lines) {
      alice.command(line);
      var _ = fixture.told(SlackFixture.ALICE, lines.indexOf(line) + 1);
      assertThat(fixture.slack.ephemeral(SlackFixture.ALICE).getLast().text())
          .as(line)
          .contains("Refused: type", "`/runbook " + line.substring(0, line.indexOf(' ')) + "`");
    }
    assertThat(fixture.status.orders).isEmpty();
  }

  @Test
  void aLongLoopIsShownAsCountsAndIsRunAgainOnlyFromAWindow() throws Exception {
    ItemGroup failed =
        new ItemGroup(
            ItemState.FAILED, 4, "hosts.3", List.of("web-3"), Text.unkeyed("<!channel> is full"));
    LoopView loop =
        new LoopView(
            "hosts",
            "Update",
            900,
            new TreeMap<>(Map.of("failed", 4, "done", 896)),
            List.of(failed),
            List.of(),
            false);
    fixture.service.view =
        fixture.service.view.withLoops(
            List.of(loop), Optional.of(new LeftOut(1798, 0, 0, 900, 0, 0)));

    assertThat(told("status " + Views.RUN, "Update (900 items)"))
        .contains(
            "4 failed, 896 done",
            "4 failed: web-3 and 3 more — &lt;!channel&gt; is full",
            "900 changes");

    alice.command("rerun-failed " + Views.RUN);
    alice.awaitWindow("asks for its own approval");
    alice.submit();
    assertThat(alice.awaitTold("is started on the unfinished items").text())
        .contains(Views.RUN + "-again");
  }

  @Test
  void aStartWithATimeWaitsAndIsListedAndCancelled() throws Exception {
    told("start node-replace node=n1 target=prod-a --at tomorrow", "is not a time with its zone");
    told("start node-replace node=n1 target=prod-a --at 2027-01-08T22:00+09:00", "will start");

    assertThat(fixture.service.starts).isEmpty();
    assertThat(fixture.service.orders)
        .singleElement()
        .hasFieldOrPropertyWithValue("at", Instant.parse("2027-01-08T13:00:00Z"));
    told("delayed", "Delayed starts");
    told("delayed cancel abcdefghij", "Cancelled abcdefghij");
    told("delayed", "No start is waiting");
  }

  @Test
  void aRunIsRepeatedFromItsPlanOrFromItsFormIfItsRunbookHasChanged() throws Exception {
    StartRequest first =
        new StartRequest(
            "node-replace",
            Optional.of("prod-a"),
            new TreeMap<>(Map.of("node", "n1")),
            Optional.of("diagnose"),
            Optional.empty(),
            Optional.empty());
    fixture.service.repetition = Optional.of(new RepeatedStart(Views.RUN, first, false, List.of()));
    alice.command("show 7f3");
    alice.awaitWindow("Run again");
    alice.clickInWindow(RunButtons.AGAIN, Views.RUN);
    alice.awaitWindow("node=n1");
    assertThat(fixture.service.starts).isEmpty();
    alice.submit();
    alice.awaitTold("Started");
    assertThat(fixture.service.starts)
        .containsExactly(first.confirmed(first.target(), Views.DIGEST));

    fixture.service.repetition = Optional.of(new RepeatedStart(Views.RUN, first, true, List.of()));
    fixture.service.startable = new StartChoices(List.of("prod-a"), List.of(Mode.DIAGNOSE));
    alice.command("rerun 7f3");
    assertThat(alice.awaitWindow("has changed since that run").json().toString())
        .contains("\"diagnose\"")
        .doesNotContain("\"execute\"");
    assertThat(alice.choices("cluster", "")).containsExactly("prod-a");
  }

  @Test
  void anOrderIsJudgedByWhoTypedIt() throws Exception {
    Gestures bob = fixture.slack.as(SlackFixture.BOB);
    bob.command("freezes lift sale");

    assertThat(bob.awaitTold("Refused").text()).contains("bob may not execute");
  }

  @Test
  void theListsAreEscapedAndBounded() throws Exception {
    assertThat(told("freezes", "sale")).contains("`sale` · on · prod-a", "bob", "&lt;!channel&gt;");
    assertThat(told("breakers", "came back 3 times")).contains("`node-replace` · prod-a");
    assertThat(told("schedules", "nightly:prod-a")).contains("active · `0 3 * * *` Asia/Tokyo");
    assertThat(told("schedules readiness", "4 of 4")).contains("nodes may not be patched");
    assertThat(told("alerts", "DiskFull0"))
        .contains("started nothing", "2 times")
        .endsWith("and 5 more");
  }

  @Test
  void aReviewIsRecordedOnlyFromTheWindowThatShowsWhatWasPassed() throws Exception {
    BrokenGate gate =
        new BrokenGate(
            Views.RUN,
            "first",
            "node-replace",
            "replace",
            "Replace n1?",
            "bob",
            "Nobody answered",
            "@sre-oncall",
            fixture.clock.instant());
    fixture.service.review =
        Optional.of(new ReviewView(Views.RUN, List.of(gate), Optional.empty()));

    alice.command("review 7f3 It was needed");
    assertThat(alice.awaitWindow("Replace n1?").json().toString())
        .contains("bob", "Nobody answered");
    assertThat(fixture.service.orders).isEmpty();

    alice.submit();
    alice.awaitTold("Noted 1");
    assertThat(fixture.service.shown).containsExactly(Views.RUN);
    assertThat(fixture.service.orders)
        .singleElement()
        .hasFieldOrPropertyWithValue("note", "It was needed");
  }

  @Test
  void refusedCommandsStayInTheFormAsTheyWereTyped() throws Exception {
    alice.command(
        "DO --target=prod-a —reason 「It is down」 --runner hosts\necho 'a\" && b' --target x");

    assertThat(alice.awaitWindow("no rule allows").json().findValuesAsText("initial_value"))
        .containsExactly("echo 'a\" && b' --target x", "It is down");
    alice.fill("commands", "echo '&amp;' <http://a.b|a.b>").submit();
    assertThat(fixture.service.orders)
        .extracting("commands", "target", "runner")
        .containsExactly(
            tuple(
                Optional.of("echo 'a\" && b' --target x"),
                Optional.of("prod-a"),
                Optional.of("hosts")),
            tuple(
                Optional.of("echo '&amp;' <http://a.b|a.b>"),
                Optional.of("prod-a"),
                Optional.of("hosts")));
    told("do --targt prod-a ls", "takes no \"targt\"");
    told("do --reason “never closed ls", "reason");
    told("do " + "x".repeat(3_001), "Divide them");
  }

  @Test
  void theOutputOfARunFitsOneMessageAndSaysWhereTheRestIs() throws Exception {
    List<String> lines = Collections.nCopies(2_000, "<!channel> \"".repeat(40));
    StepOutput step =
        new StepOutput(
            "restart",
            "*".repeat(300),
            Optional.empty(),
            "web-1",
            lines.subList(0, 5),
            lines,
            false);
    fixture.service.output = Collections.nCopies(5, step);

    alice.command("logs 7f3");

    ChannelMessage reply = alice.awaitTold("The output of");
    assertThat(reply.text()).doesNotContain("channel");
    assertThat(Json.write(reply.blocks()))
        .contains("Parts of the output are left out", "only the latest steps", "tasuki logs");
  }

  private String told(String line, String awaited) throws InterruptedException {
    alice.command(line);
    return alice.awaitTold(awaited).text();
  }
}
