package dev.tasuki.e2e.night;

import static dev.tasuki.sandbox.DemoPerson.HANAKO;
import static dev.tasuki.sandbox.DemoPerson.JIRO;
import static dev.tasuki.sandbox.DemoPerson.TARO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incident.IncidentEntry;
import dev.tasuki.incident.IncidentEntry.Kind;
import dev.tasuki.incident.IncidentPhase;
import dev.tasuki.incident.IncidentRun;
import dev.tasuki.incident.IncidentView;
import dev.tasuki.incident.report.IncidentReport;
import dev.tasuki.incident.report.ReportText;
import dev.tasuki.incident.rule.IncidentSeverity;
import dev.tasuki.incidentmessage.IncidentButtons;
import dev.tasuki.json.Json;
import dev.tasuki.record.QuestionReference;
import dev.tasuki.run.RunState;
import dev.tasuki.run.RunView;
import dev.tasuki.run.UndoState;
import dev.tasuki.runmessage.RunButtons;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.Gestures;
import dev.tasuki.sandbox.standin.Barrier;
import dev.tasuki.sandbox.standin.Effect;
import dev.tasuki.sandbox.standin.LoopbackHttp;
import dev.tasuki.sandbox.standin.Moment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A node fails and checkout with it. The first on duty sleeps, a rollback does not help and leaves
 * a silence behind, the command changes while a question is open, and three crashes come between.
 */
final class Night {
  private static final String TITLE = "Checkout fails for some customers";
  private static final String CAUSE =
      "The node lost its network, and its pods stayed in the load balancer.";

  private final NightStage stage;
  private final Responders people;
  private final Instant began;
  private final String node;

  Night(NightStage stage) {
    this.stage = stage;
    this.people = new Responders(stage);
    this.began = stage.now().truncatedTo(ChronoUnit.SECONDS);
    this.node =
        people.await(
            "a node with pods",
            () ->
                stage.kubernetes().pods().stream()
                    .filter(pod -> pod.at("/metadata/labels/app").asText().equals("web"))
                    .map(pod -> pod.at("/spec/nodeName").asText())
                    .filter(name -> !name.isEmpty())
                    .findFirst());
  }

  /** Plays it, and gives the signed report as Markdown. */
  String play() throws InterruptedException {
    theAlertIsTriagedAndTheSecondPersonAnswers();
    aRollbackDoesNotHelpAndLeavesADebt();
    itBecomesSev1();
    theCommandChangesInTheMiddleOfAnApproval();
    itRecovers();
    closingIsRefusedUntilNothingIsLeft();
    IncidentView signed = theReportIsCompletedAndSigned();
    nothingWasLostOrDoubled(signed);
    String report =
        ReportText.of(IncidentReport.of(signed), Locale.ENGLISH, ZoneOffset.UTC).markdown();
    assertThat(report)
        .contains(
            TITLE,
            CAUSE,
            "Move all pods off " + node,
            "Silence ShopRestarts",
            "Alert when a NotReady node");
    return report;
  }

  private void alert(String status) {
    Map<String, Object> alert =
        Map.of(
            "status", status,
            "fingerprint", "5e0c1d",
            "startsAt", began.toString(),
            "labels",
                Map.of(
                    "alertname",
                    "ShopErrors",
                    "cluster",
                    "prod-a",
                    "service",
                    "shop",
                    "severity",
                    "critical"),
            "annotations", Map.of("summary", TITLE, "tasuki_impact", "some"));
    String body =
        Json.write(
            Map.of(
                "version",
                "4",
                "status",
                status,
                "receiver",
                "tasuki",
                "groupKey",
                "shop",
                "alerts",
                List.of(alert)));
    people.await(
        "the alert is taken",
        () -> Optional.of(stage.alert(body)).filter(answer -> answer.status() == 202));
  }

  private void theAlertIsTriagedAndTheSecondPersonAnswers() throws InterruptedException {
    stage.kubernetes().nodeReady(node, false);
    stage.skip(Duration.ofMinutes(2));
    Barrier page =
        stage
            .systems()
            .hold(request -> request.path().endsWith("/v2/enqueue"), Moment.AFTER_EFFECT);
    alert("firing");
    people.await("a page", () -> Optional.of(page).filter(Barrier::reached));
    stage.crash(page::drop);

    IncidentView opened = people.attend(TITLE);
    assertThat(opened.severity()).isEqualTo(IncidentSeverity.SEV2);
    IncidentView triaged = triaged();
    assertThat(triaged.runs())
        .extracting(IncidentRun::runbook)
        .containsExactly("incident-initial-response", "node-replace");
    assertThat(triaged.links()).containsKey("ticket");
    assertThat(texts(triaged, Kind.FACT))
        .singleElement()
        .asString()
        .contains("Node NotReady", node);
    assertThat(triaged.commander()).isEmpty();

    stage.skip(Duration.ofMinutes(5));
    ChannelMessage call =
        people.message(
            "<@" + stage.person(HANAKO).slackUser() + ">", IncidentButtons.of("acknowledge"));
    people.await(
        "the second page", () -> Optional.of(pages("page")).filter(keys -> keys.size() > 1));
    stage.skip(Duration.ofMinutes(1));
    assertThat(people.click(HANAKO, call, IncidentButtons.of("acknowledge")))
        .contains("You command");
  }

  private IncidentView triaged() {
    return people.incident(
        "triage and diagnosis are over",
        it -> it.runs().size() == 2 && it.runs().stream().noneMatch(IncidentRun::open));
  }

  private void aRollbackDoesNotHelpAndLeavesADebt() throws InterruptedException {
    stage.skip(Duration.ofMinutes(4));
    people.say(HANAKO, "call taro Please look at tonight's release");
    people.click(TARO, people.message("tonight's release"), IncidentButtons.of("acknowledge"));
    stage
        .systems()
        .inject(
            (request, usual) ->
                Optional.of(
                    request.method().equals("DELETE")
                        ? LoopbackHttp.Response.text(403, "forbidden")
                        : usual.get()));
    String run =
        people.start(TARO, "release-revert reason=\"The errors began after tonight's release\"");
    ChannelMessage question = people.message(run, QuestionReference.APPROVE);
    assertThat(question.toString())
        .as("the commander is called")
        .contains(stage.person(HANAKO).slackUser());
    stage.skip(Duration.ofMinutes(2));
    assertThat(people.click(HANAKO, question, QuestionReference.APPROVE)).doesNotContain("TSK");
    people.run(
        run,
        "is held for its debt",
        it ->
            it.state() == RunState.HELD
                && it.changes().stream().anyMatch(change -> change.undo() == UndoState.DEBT));
    stage.skip(Duration.ofMinutes(3));
    people.type(
        TARO,
        "stop "
            + run
            + " --leave Alertmanager refuses to lift the silence; the outage comes first");
    people.run(run, "ends", it -> it.state().ended());
  }

  private void itBecomesSev1() throws InterruptedException {
    people.say(HANAKO, "severity SEV1 Most checkouts fail now, and the rollback did not help");
    if (!stage.isReal()) {
      people.incident("the lead is called", it -> !it.calls().isEmpty());
      people.say(TARO, "acknowledge");
    }
    people.incident("the lead has answered", it -> it.calls().isEmpty());
    people.say(HANAKO, "outside-news Status page: payments may fail; we are working on it");
    people.say(HANAKO, "phase identified The failing requests all go to pods on " + node);
    people.say(
        HANAKO,
        "news Most checkouts fail. The release is not the cause; we will move the pods off "
            + node);
    stage.skip(Duration.ofMinutes(6));
  }

  private void theCommandChangesInTheMiddleOfAnApproval() throws InterruptedException {
    String run =
        people.start(JIRO, "node-empty node=" + node + " reason=\"Its pods fail all requests\"");
    ChannelMessage question = people.message(run, QuestionReference.APPROVE);
    people.message(IncidentButtons.of("more"), "Move all pods off");
    assertThat(people.click(TARO, question, QuestionReference.APPROVE))
        .as("he does not command yet")
        .contains("TSK");
    people.say(
        HANAKO,
        "hand-over taro I have to call the payment provider. Moving the pods waits for approval");
    ChannelMessage offer =
        people.message("<@" + stage.person(TARO).slackUser() + ">", IncidentButtons.of("take"));
    stage.crash(() -> {});

    people.incident(
        "she commands until he takes", it -> it.commandedBy(HANAKO) && it.handOver().isPresent());
    people.in(TARO).click(offer, IncidentButtons.of("take"));
    assertThat(people.in(TARO).awaitWindow("understood").json().toString())
        .contains("Move all pods off");
    people.in(TARO).fill("understood", "The node is the cause; I decide on moving its pods");
    assertThat(people.submit(TARO)).contains("You command");
    assertThat(people.click(HANAKO, question, QuestionReference.APPROVE))
        .as("she no longer does")
        .contains("TSK");
    stage.skip(Duration.ofMinutes(1));
    assertThat(people.click(TARO, question, QuestionReference.APPROVE)).doesNotContain("TSK");
    assertThat(people.run(run, "ends", it -> it.state().ended()).state()).isEqualTo(RunState.DONE);
  }

  private void itRecovers() throws InterruptedException {
    stage.skip(Duration.ofMinutes(3));
    alert("resolved");
    people.say(TARO, "phase monitoring The error rate is back to normal");
    people.say(TARO, "news Checkout works again; we watch it for ten minutes");
    people.say(TARO, "outside-news Status page: payments work again");
    stage.skip(Duration.ofMinutes(10));
    people.message("payments work again");
    Barrier post = stage.slack().hold("chat.postMessage", Moment.AFTER_EFFECT);
    people.say(TARO, "phase resolved No errors for ten minutes");
    people.await("Slack has it", () -> Optional.of(post).filter(Barrier::reached));
    stage.crash(post::drop);
    people.incident("it is resolved", it -> it.phase() == IncidentPhase.RESOLVED);
    stage.skip(Duration.ofMinutes(30));
  }

  private void closingIsRefusedUntilNothingIsLeft() throws InterruptedException {
    assertThat(people.type(TARO, "incident close"))
        .contains("TSK352", "Debt", "Silence ShopRestarts");
    String run = people.start(TARO, "incident-close-and-review quiet=1s");
    RunView refused = people.run(run, "ends", it -> it.state().ended());
    assertThat(refused.state()).isEqualTo(RunState.REFUSED);
    IncidentView view =
        people.incident(
            "it knows what is left", it -> it.runs().stream().noneMatch(IncidentRun::open));
    assertThat(view.obstacles())
        .extracting(IncidentView.Obstacle::text)
        .hasSize(3)
        .contains("Node " + node + " cordon")
        .anyMatch(text -> text.startsWith("Alertmanager silence"));

    stage.skip(Duration.ofMinutes(5));
    liftTheSilenceByHand();
    for (IncidentView.Obstacle left : view.obstacles()) {
      if (left.cause() == IncidentView.Cause.DEBT) {
        people.say(TARO, "settle " + left.id() + " Lifted by hand with amtool");
      } else if (left.text().contains(node)) {
        people.say(
            TARO, "settle " + left.id() + " It stays cordoned until it is replaced; see the todo");
      }
    }
    people.say(
        TARO,
        "todo jiro " + LocalDate.ofInstant(began, ZoneOffset.UTC).plusDays(2) + " Replace " + node);
  }

  private void liftTheSilenceByHand() throws InterruptedException {
    stage.systems().inject((_, usual) -> Optional.of(usual.get()));
    HttpRequest lift =
        HttpRequest.newBuilder(URI.create(stage.systems().url() + "/alerts/api/v2/silence/1"))
            .header("Authorization", "Bearer " + stage.systems().token())
            .DELETE()
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      assertThat(http.send(lift, HttpResponse.BodyHandlers.discarding()).statusCode())
          .isEqualTo(200);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private IncidentView theReportIsCompletedAndSigned() throws InterruptedException {
    String run = people.start(TARO, "incident-close-and-review quiet=2s");
    people.in(TARO).click(people.message(run, RunButtons.ANSWER), RunButtons.ANSWER);
    people.in(TARO).awaitWindow("parameter:cause");
    people
        .in(TARO)
        .fill("parameter:cause", CAUSE)
        .fill(
            "parameter:scope",
            "Checkout of the shop: some customers at first, most in the second half")
        .fill(
            "parameter:prevention",
            "Alert when a NotReady node still gets traffic\nLet Tasuki's token lift silences");
    people.submit(TARO);
    assertThat(people.run(run, "ends", it -> it.state().ended()).state()).isEqualTo(RunState.DONE);
    people.incident(
        "it is closed",
        it -> it.closed().isPresent() && it.runs().stream().noneMatch(IncidentRun::open));
    people.in(TARO).click(people.message(IncidentButtons.of("sign")), IncidentButtons.of("sign"));
    people.in(TARO).awaitWindow(CAUSE);
    assertThat(people.submit(TARO)).doesNotContain("TSK");
    people.message("signed revision");
    return people.incident("it is signed", it -> it.signature().isPresent());
  }

  private void nothingWasLostOrDoubled(IncidentView signed) {
    assertThat(signed.missingFields()).isEmpty();
    assertThat(signed.prevention()).hasSize(4).allMatch(todo -> !todo.ticket().isEmpty());
    assertThat(signed.log())
        .filteredOn(entry -> entry.kind() == Kind.COMMAND_TAKEN)
        .extracting(entry -> entry.subject() + ">" + entry.by())
        .containsExactly(">hanako", "hanako>taro");
    assertThat(signed.log())
        .filteredOn(entry -> entry.kind() == Kind.RUN_APPROVED)
        .extracting(IncidentEntry::by)
        .containsExactly(HANAKO, TARO);
    assertThat(texts(signed, Kind.UNDELIVERED)).isEmpty();

    assertThat(pages("page")).doesNotHaveDuplicates().contains(signed.id() + ":call-1:1:pager");
    people.await(
        "each page is resolved",
        () -> Optional.of(pages("resolve")).filter(keys -> keys.containsAll(pages("page"))));
    assertThat(people.messages()).extracting(ChannelMessage::metadata).doesNotHaveDuplicates();
    assertThat(people.messages("No errors for ten minutes")).hasSize(1);
    assertThat(stage.slack().pinned(signed.channel()))
        .singleElement()
        .asString()
        .contains("closed");
    assertThat(stage.slack().channels(stage.person(JIRO).slackUser())).hasSize(2);
  }

  /** Nothing of it, and of a run in it, is anywhere that Jiro can look. */
  void playARestrictedOne() throws InterruptedException {
    String title = "A signing key has leaked";
    Gestures hanako = stage.slack().as(stage.person(HANAKO).slackUser());
    hanako.command("incident open SEV2 " + title);
    hanako.awaitWindow(title);
    hanako.fill("restricted", "@csirt").fill("marks", "security").fill("target", "prod-a").submit();
    IncidentView view = people.attend(title);
    people.message("You are called");
    String run =
        people.start(
            TARO,
            "incident-initial-response summary=\"" + title + "\" impact=none category=storage");
    assertThat(people.run(run, "ends", it -> it.state().ended()).state()).isEqualTo(RunState.DONE);
    people.message(run, "· done");

    String user = stage.person(JIRO).slackUser();
    Gestures jiro = stage.slack().as(user);
    jiro.command("incident show " + view.id());
    jiro.awaitTold("TSK350");
    jiro.command("incident list");
    List<Object> seen =
        new ArrayList<>(
            List.of(jiro.awaitWindow("Open incidents").json(), stage.slack().channels(user)));
    stage
        .slack()
        .channels(user)
        .keySet()
        .forEach(channel -> seen.add(stage.slack().messages(channel)));
    seen.add(people.get("/api/v1/incidents?all=true", JIRO).body());
    stage.systems().requests().forEach(request -> seen.add(request.body().text()));
    assertThat(seen.toString())
        .contains(TITLE)
        .doesNotContain(title, run)
        .doesNotContainIgnoringCase(view.id());
    assertThat(people.get("/api/v1/runs/" + Responders.encoded(run), JIRO).body())
        .contains("TSK")
        .doesNotContain(title);
    assertThat(stage.slack().isPrivate(view.channel())).isTrue();
  }

  private List<String> pages(String verb) {
    return stage.systems().effects().effects().stream()
        .filter(effect -> effect.verb().equals(verb))
        .map(Effect::name)
        .toList();
  }

  private static List<String> texts(IncidentView view, Kind kind) {
    return view.log().stream()
        .filter(entry -> entry.kind() == kind)
        .map(IncidentEntry::text)
        .toList();
  }
}
