package dev.tasuki.sandbox.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.api.SwitchRequest;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.runs.signed.Triage;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.StartOffer;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Words, forms and windows, up to what the starter is asked to do. */
class DialogsIT {
  private final SlackFixture fixture = new SlackFixture();
  private final RecordingRunService service = fixture.service;
  private final Gestures alice = fixture.slack.as(SlackFixture.ALICE);

  DialogsIT() throws IOException {
    assertThat(service.runbooks()).hasSize(2);
  }

  @AfterEach
  void close() {
    fixture.close();
    assertThat(fixture.slack.calls()).noneMatch(call -> call.error().startsWith("invalid"));
  }

  @Test
  void aFormHasTheElementOfEachTypeAndAnswersAtTheField() throws Exception {
    alice.command("Start Every-Type");
    assertThat(alice.awaitWindow("parameter:").inputs())
        .map(input -> input.at("/element/type").asText())
        .containsExactly(
            "external_select",
            "external_select",
            "multi_external_select",
            "number_input",
            "number_input",
            "radio_buttons",
            "plain_text_input",
            "datetimepicker",
            "url_text_input",
            "plain_text_input",
            "static_select",
            "plain_text_input",
            "external_select",
            "radio_buttons",
            "plain_text_input",
            "datetimepicker");
    assertThat(alice.choices("cluster", "Ｂ")).containsExactly("prod-b");
    assertThat(alice.choices("parameter:helper", "")).containsExactly("alice", "bob");
    alice.fill("cluster", "prod-a").awaitWindow("prod-a");
    assertThat(alice.choices("parameter:namespace", "sh"))
        .containsExactly("namespaces-of-prod-a", "sh");
    alice
        .fill("parameter:namespace", "shop")
        .fill("parameter:patience", "2h")
        .fill("parameter:ticket", "12")
        .submit();
    assertThat(alice.awaitWindow("expected at most 30m").errors())
        .containsOnlyKeys("parameter:patience", "parameter:ticket");

    alice
        .fill("parameter:patience", "１０分")
        .fill("parameter:ticket", "OPS-1")
        .fill("parameter:nodes", "n1", "n2")
        .fill("parameter:notes", "a, b\nc")
        .fill("parameter:at", "60")
        .fill("mode", "execute")
        .fill("reason", "決済障害")
        .submit();
    alice.awaitWindow("This is production");
    alice.clickInWindow("tasuki.start-form", "");
    alice.awaitWindow("parameter:");
    alice.submit();
    alice.awaitWindow("This is production");
    alice.fill("name", "prod-b").submit();
    assertThat(service.starts).isEmpty();
    alice.awaitWindow("not the name of the target");
    alice.fill("name", "prod-a").submit();
    alice.awaitTold("Started");
    assertThat(service.starts)
        .containsExactly(
            new StartRequest(
                "every-type",
                Optional.of("prod-a"),
                new TreeMap<>(
                    Map.of(
                        "namespace",
                        "shop",
                        "nodes",
                        List.of("n1", "n2"),
                        "count",
                        "2",
                        "ratio",
                        "0.5",
                        "force",
                        "false",
                        "patience",
                        "10m",
                        "at",
                        "1970-01-01T00:01:00Z",
                        "ticket",
                        "OPS-1",
                        "speed",
                        "slow",
                        "notes",
                        List.of("a", "b", "c"))),
                Optional.of("execute"),
                Optional.of("決済障害"),
                Optional.of(Views.DIGEST)));
  }

  @Test
  void aLineThatLacksSomethingOpensTheFormEvenWithRubbishInIt() throws Exception {
    alice.command("start every-type count=many at=soon speed=warp nodes=" + "n".repeat(76));
    assertThat(alice.awaitWindow("parameter:").json().toString()).contains("many", "soon");
  }

  @Test
  void aValueUnderAFormerNameIsPutIntoTheFieldOfThePresentName() throws Exception {
    alice.command("start every-type amount=many");
    assertThat(alice.awaitWindow("parameter:count").json().toString())
        .contains("many")
        .doesNotContain("amount");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "start node-replace node=n1 patience=5m target=prod-a reason=“it's <ill>！” run.incident=I-1 run.drill=true",
        "ＳＴＡＲＴ　Node-Replace　Node＝ｎ１ patience＝５分 target=ｐｒｏｄ－Ａ reason＝「it's <ill>！」 incident=I-1 --drill",
        "start ｎｏｄｅーｒｅｐｌａｃｅ -p node=n1 -p=patience=5m target = prod−a ーーreason \"it's <ill>！\" incident ＝ I-1 --drill",
        "  start `node-replace`\u00a0node='n1' patience=5m --target prod-a —reason ＂it's <ill>！＂ --incident=I-1 --drill"
      })
  void aLineIsReadHoweverItIsTyped(String line) throws Exception {
    alice.command(line);
    alice.awaitTold("Started");
    assertThat(service.starts)
        .containsExactly(
            new StartRequest(
                "node-replace",
                Optional.of("prod-a"),
                new TreeMap<>(Map.of("node", "n1", "patience", "5m")),
                Optional.empty(),
                Optional.of("it's <ill>！"),
                Optional.empty(),
                Optional.of("I-1"),
                Optional.of(true)));
  }

  @ParameterizedTest
  @CsvSource({
    "stauts,`/runbook status`",
    "disk <!channel>,search disk &lt;!channel&gt;",
    "start node-replac,`/runbook start node-replace`",
    "start node-replace n1,name=value",
    "start node-replace nod=1,has no parameter",
    "start node-replace run.drill=yes,write run.drill=true",
    "start a b=1 B=2,twice",
    "start a b=\"1,not closed",
    "pause,--target NAME",
    "resume abc --all,--target NAME",
    "stop,/runbook stop RUN",
    "stop abc --reason,has no value",
    "stop abc --force yes,takes no"
  })
  void anErrorSaysWhatToType(String line, String told) throws Exception {
    alice.command(line);
    assertThat(fixture.told(SlackFixture.ALICE, 1)).contains(told);
    assertThat(service.starts).isEmpty();
    assertThat(service.orders).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"KubeNodeNotReady", "ﾉｰﾄﾞ", "ｎｏｄｅ　replace"})
  void theHomeSearchesByAlertAndByWords(String words) throws Exception {
    alice.command("");
    alice.awaitWindow("Waiting for you: 0");
    alice.fill("words", words).submit();
    assertThat(alice.awaitWindow("Runbooks: 1").json().toString()).contains("node-replace");
  }

  @Test
  void slackSaysWhereToGiveAFile() throws Exception {
    service.offered = List.of("takes-file", "may-take-file");

    alice.command("start takes-file");
    assertThat(fixture.told(SlackFixture.ALICE, 1))
        .contains("in the console", "tasuki start takes-file --file orders=PATH");

    alice.command("start may-take-file");
    assertThat(alice.awaitWindow("Slack cannot take the file").json().toString())
        .doesNotContain("parameter:orders");
  }

  @Test
  void theMessageOfAnAlertFillsInTheForm() throws Exception {
    alice.shortcut(
        Map.of(
            "text",
            "",
            "attachments",
            List.of(
                Map.of(
                    "title",
                    "[FIRING:1] KubeNodeNotReady",
                    "text",
                    "Labels: cluster=prod-b\n • *node:* `ip-10-0-1-7.internal`"))));
    alice.awaitWindow("its trigger names KubeNodeNotReady");
    alice.clickInWindow(StartOffer.ACTION, "node-replace");
    OpenView form = alice.awaitWindow("parameter:node");
    assertThat(form.inputs())
        .flatMap(form::values)
        .contains("prod-b", "ip-10-0-1-7.internal", "[FIRING:1] KubeNodeNotReady");
  }

  @Test
  void aDiagnosisIsExecutedByItsButtonAndTwiceIsOneRequest() throws Exception {
    service.view =
        Views.replacing(Views.replacing(service.view, "execute", "diagnose"), "running", "done");
    fixture.announce(service.view, new TreeMap<>());
    for (int click = 1; click <= 2; click++) {
      alice.click(fixture.slack.messages().getFirst(), RunButtons.FIX);
      fixture.slack.submit(SlackFixture.ALICE, "prod-a");
      fixture.told(SlackFixture.ALICE, click);
    }
    assertThat(service.starts)
        .hasSize(2)
        .allMatch(start -> start.mode().orElseThrow().equals("execute"));
    assertThat(Set.copyOf(service.requestIds)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "node-replace:prod-a:7f3ak29q5d, INC-2026-0001: Checkout fails, INC-2026-0001: Checkout fails",
    "node-replace:prod-a:7f3ak29q5d, incident-initial-response:prod-a:nflax2zrlz, ''",
    "own-triage:prod-a:7f3ak29q5d:look, run by own-triage:prod-a:7f3ak29q5d at look, ''"
  })
  void anExecutionGetsNeitherTheShortenedWaitOfADiagnosisNorARunIdAsItsReason(
      String id, String reason, String offered) throws Exception {
    ObjectNode view = Json.mapper().valueToTree(service.view);
    view.put("id", id).put("mode", "diagnose").put("state", "done").put("reason", reason);
    view.remove("alert");
    view.putObject("parameters").put("node", "n1").put("patience", "PT5S");
    view.putPOJO(
        "triage", new Triage("incident-initial-response:prod-a:nflax2zrlz", List.of("PT5S")));
    service.view = Json.read(Json.write(view), RunView.class);
    fixture.announce(service.view, new TreeMap<>());
    alice.click(ofEarlierRelease(id), RunButtons.EXECUTE);
    fixture.slack.submit(SlackFixture.ALICE, "prod-a");
    fixture.told(SlackFixture.ALICE, 1);
    assertThat(service.starts.getFirst().parameters()).isEqualTo(Map.of("node", "n1"));
    assertThat(service.starts.getFirst().reason().orElse("")).isEqualTo(offered);
  }

  @ParameterizedTest
  @CsvSource({"first-run-id,later-run-id", "\"revision\":1,\"revision\":2"})
  void aButtonOfAnEarlierHoldOrRunOrdersNothing(String text, String other) throws Exception {
    service.view = Views.held(Instant.now(), true);
    fixture.announce(service.view, new TreeMap<>());
    alice.click(fixture.question(), RunButtons.way("retry"));
    alice.awaitWindow("a repeat does no harm");
    service.view = Views.replacing(service.view, text, other);
    alice.submit();
    assertThat(service.orders).isEmpty();
    alice.awaitWindow("out of date");
  }

  @ParameterizedTest
  @ValueSource(strings = {"undo", "abort"})
  void whoEndsAHeldRunSeesWhatItHasChanged(String way) throws Exception {
    service.view = Views.changed(Views.replacing(Views.held(Instant.now(), false), "skip", "undo"));
    fixture.announce(service.view, new TreeMap<>());
    assertThat(fixture.question().toString())
        .contains("prod-a · production", "Cordon n1 (can be undone)");
    alice.click(fixture.question(), RunButtons.way(way));
    alice.awaitWindow("Cordon n1 (can be undone)");
    alice.command("stop 7f3");
    alice.awaitWindow("Cordon n1 (can be undone)");
  }

  @Test
  void aTimedChangeIsExtendedAsItWasShown() throws Exception {
    service.view = Views.timed(Views.running(Instant.now(), ""));
    alice.command("extend 7f3");
    alice.awaitWindow("End now");
    alice.clickInWindow(RunButtons.way("extend"), "");
    alice.awaitWindow("The approval allows 1h more");
    alice.fill("by", "30m").fill("reason", "it goes on").submit();
    alice.awaitTold("Noted");
    assertThat(service.orders)
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("clickId")
        .containsExactly(
            new CommandRequest(
                "replace",
                1,
                WayOn.EXTEND,
                false,
                "it goes on",
                "",
                new TreeMap<>(Map.of("by", "30m")),
                ""));
  }

  @Test
  void doneByHandAsksForWhatLaterStepsReadAndForProof() throws Exception {
    service.view =
        Views.replacing(
            Views.replacing(Views.held(Instant.now(), false), "skip", "done"),
            "\"needed\":[],\"proof\":false",
            "\"needed\":[\"evicted\"],\"proof\":true");
    alice.command("done 7f3");
    alice.awaitWindow("tasuki.way.done");
    alice.clickInWindow("tasuki.way.done", "");
    alice.awaitWindow("parameter:evicted");
    alice
        .fill("parameter:evicted", "2")
        .fill("proof", "OPS-1")
        .fill("reason", "by kubectl")
        .submit();
    alice.awaitTold("Noted");
    assertThat(service.orders)
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("clickId")
        .containsExactly(
            new CommandRequest(
                "replace/drain",
                1,
                WayOn.DONE,
                false,
                "by kubectl",
                "",
                new TreeMap<>(Map.of("evicted", "2")),
                "OPS-1"));
  }

  @Test
  void aSlowAnswerFollowsInItsWindow() throws Exception {
    Semaphore answers = new Semaphore(0);
    service.beforePage = answers::acquireUninterruptibly;
    try {
      alice.command("stop 7f3 it hangs");
      alice.awaitWindow("Working on it");
      answers.release();
      alice.awaitWindow("Undo what can be undone");
      alice.fill("changes", "undo").submit();
      alice.awaitWindow("Working on it");
    } finally {
      answers.release(2);
    }
    alice.awaitWindow("Noted 1");
    assertThat(service.orders)
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("clickId")
        .containsExactly(new CommandRequest("", 0, WayOn.ABORT, true, "it hangs", ""));
  }

  @Test
  void theButtonOfAPausedRunSaysThatItResumesEverything() throws Exception {
    service.view = Views.paused(Instant.now());
    fixture.announce(service.view, new TreeMap<>());
    alice.click(fixture.question(), RunButtons.RESUME);
    alice.awaitWindow("This resumes *everything*");
    alice.submit();
    alice.awaitTold("Noted 1");
    alice.command("pause --target PROD-A");
    fixture.slack.submit(SlackFixture.ALICE, "sale");
    alice.awaitTold("Noted 2");
    assertThat(service.orders)
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("clickId")
        .containsExactly(
            new SwitchRequest("resume", Optional.empty(), Optional.empty(), true, "", ""),
            new SwitchRequest("pause", Optional.empty(), Optional.of("prod-a"), false, "sale", ""));

    Instant since = Instant.parse("2027-01-02T03:04:05.678Z");
    Pause pause = new Pause(SwitchScope.EVERYTHING, "", "bob", "x".repeat(900), since, List.of());
    Text now = Text.of("paused.now", pause.withWayOn().oneLine().cut(500));
    SortedMap<String, Object> json = Json.tree(service.view);
    json.putAll(Map.of("now", now.english(), "nowText", now));
    service.view = Json.convert(json, RunView.class);
    alice.click(fixture.question(), RunButtons.RESUME);
    alice.awaitWindow("This resumes *everything*");
    alice.submit();
    alice.awaitTold("Noted 3");
    assertThat(((SwitchRequest) service.orders.getLast()).since()).contains(since);
  }

  @Test
  void aCommandStartsADryRunAndTellsItsIdToWhoTypedIt() throws Exception {
    fixture.slack.command(SlackFixture.ALICE, "start node-replace node=n1 target=prod-a");
    assertThat(fixture.told(SlackFixture.ALICE, 1))
        .contains("Replace a node", "Started", Views.RUN);
    assertThat(fixture.service.starts)
        .singleElement()
        .satisfies(start -> assertThat(start.parameters()).containsEntry("node", "n1"));
    assertThat(fixture.slack.ephemeral(SlackFixture.BOB)).isEmpty();
  }

  @Test
  void whatChangesSomethingIsStartedOnceItsPlanIsConfirmedByTheNameOfTheTarget() throws Exception {
    fixture.slack.command(
        SlackFixture.ALICE,
        "start node-replace node=n1 target=prod-a mode=execute reason=ill --incident I-1 --drill");
    String plan = fixture.told(SlackFixture.ALICE, 1);
    assertThat(plan)
        .contains("Nothing was started yet", "production", "prod-a", "Evict the pods")
        .contains("*Does not ask first*", "*Reason:* ill", "*Incident:* I-1", "Marked as a drill");
    assertThat(fixture.service.starts).isEmpty();

    assertThat(plan).as("its button is enough").doesNotContain("confirm:");

    fixture.slack.command(
        SlackFixture.ALICE,
        "start node-replace node=n1 target=prod-a mode=execute reason=ill confirm:0:prod-a");
    Matcher again =
        Pattern.compile("`/runbook (start .*confirm:[0-9a-f]+:)`")
            .matcher(fixture.told(SlackFixture.ALICE, 2));
    assertThat(again.find()).isTrue();
    String command = again.group(1);
    fixture.slack.command(SlackFixture.ALICE, command + "yes");
    assertThat(fixture.told(SlackFixture.ALICE, 3)).contains("not the right one");
    fixture.slack.command(SlackFixture.ALICE, command.replace("n1", "n2") + "prod-a");
    assertThat(fixture.told(SlackFixture.ALICE, 4)).contains("another plan");
    assertThat(fixture.service.starts).isEmpty();

    fixture.slack.command(SlackFixture.ALICE, command + "　ｐｒｏｄ－ａ");
    assertThat(fixture.told(SlackFixture.ALICE, 5)).contains("Started", Views.RUN);
    assertThat(fixture.service.starts)
        .singleElement()
        .satisfies(start -> assertThat(start.definition()).contains(Views.DIGEST));
  }

  /** The message of a diagnosis with the button that releases before the fix button posted. */
  private ChannelMessage ofEarlierRelease(String run) {
    Block buttons =
        new Block.Actions("run:done", List.of(Block.Button.of("Execute…", "tasuki.execute", run)));
    return new ChannelMessage(
        fixture.slack.messages().getFirst().ts(),
        Optional.empty(),
        false,
        "",
        List.of(Json.tree(buttons)),
        Optional.empty(),
        0);
  }
}
