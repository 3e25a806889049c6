package dev.tasuki.e2e.night;

import static dev.tasuki.sandbox.DemoPerson.HANAKO;
import static dev.tasuki.sandbox.DemoPerson.JIRO;
import static dev.tasuki.sandbox.DemoPerson.TARO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.report.IncidentReport;
import dev.tasuki.incidents.report.ReportText;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Effect;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.slack.incident.IncidentButtons;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A node fails and checkout with it. The first on call sleeps, a rollback does not help and leaves
 * a silence behind, the command changes while an approval request is open, and three crashes come
 * between.
 */
final class Night {
  static final String TITLE = "Checkout fails for some customers";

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

  /** Runs it, and gives the signed report as Markdown. */
  String play() throws InterruptedException {
    theAlertIsTriagedAndTheSecondPersonAnswers();
    aRollbackDoesNotHelpAndLeavesAFailedRollback();
    String run = itBecomesSev1WhileARunAsks();
    theCommandChangesInTheMiddleOfAnApproval(run);
    itRecovers();
    NightClosing closing = new NightClosing(stage, people, began, node);
    closing.isRefusedUntilNothingIsLeft();
    IncidentView signed = closing.theReportIsCompletedAndSigned();
    nothingWasLostOrDoubled(signed);
    String report =
        ReportText.of(IncidentReport.of(signed), Locale.ENGLISH, ZoneOffset.UTC).markdown();
    assertThat(report)
        .contains(
            TITLE,
            NightClosing.CAUSE,
            "Move all pods off " + node,
            "Silence ShopRestarts",
            "Alert when a NotReady node",
            "STILL IN EFFECT: Deploy the previous release",
            "Commander until someone acknowledged: jiro")
        .doesNotContain("\\");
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
    crashWhileThePageAndTheTicketAreUnconfirmed();

    IncidentView opened = people.attend(TITLE);
    assertThat(opened.severity()).isEqualTo(IncidentSeverity.SEV2);
    IncidentView triaged = triaged();
    assertThat(triaged.runs())
        .extracting(IncidentRun::runbook)
        .contains("incident-initial-response", "node-replace");
    assertThat(effects("create"))
        .as("the ticket is found, not opened again")
        .containsExactly("OPS-1");
    assertThat(triaged.links().get("ticket")).endsWith("/OPS-1");
    assertThat(texts(triaged, Kind.FACT)).first().asString().contains("Node NotReady", node);
    assertThat(opened.commander()).isPresent();
    assertThat(triaged.unconfirmed()).isTrue();

    stage.skip(Duration.ofMinutes(5));
    people.message(
        "<@" + stage.person(HANAKO).slackUser() + ">", IncidentButtons.of("acknowledge"));
    people.await(
        "the second page", () -> Optional.of(effects("page")).filter(keys -> keys.size() > 1));
    stage.skip(Duration.ofMinutes(1));
    people.message(IncidentButtons.of("more"), "*Commander:* hanako (NOT CONFIRMED)");
    people.acknowledgeInThePager(effects("page").getLast());
    stage.skip(Duration.ofSeconds(20));
    people.incident("she has answered", it -> it.commandedBy(HANAKO) && !it.unconfirmed());
  }

  /**
   * Triage goes on while the page is sent, so it is stopped at a known point too. A crash just
   * before Jira has the ticket would rightly hold the run until a person answers.
   */
  private void crashWhileThePageAndTheTicketAreUnconfirmed() {
    Barrier page = holdTheAnswerOf("/v2/enqueue");
    Barrier ticket = holdTheAnswerOf("/issue");
    alert("firing");
    people.await("a page", () -> Optional.of(page).filter(Barrier::reached));
    people.await("a ticket", () -> Optional.of(ticket).filter(Barrier::reached));
    stage.crash(() -> {
      page.drop();
      ticket.drop();
    });
  }

  private Barrier holdTheAnswerOf(String path) {
    return stage.systems().hold(request -> request.path().endsWith(path), Moment.AFTER_EFFECT);
  }

  private IncidentView triaged() {
    return people.incident(
        "triage and diagnosis are over",
        it ->
            it.runs().stream().anyMatch(run -> run.runbook().equals("node-replace"))
                && it.runs().stream().noneMatch(IncidentRun::open));
  }

  private void aRollbackDoesNotHelpAndLeavesAFailedRollback() throws InterruptedException {
    stage.skip(Duration.ofMinutes(4));
    people.say(HANAKO, "page taro Please look at tonight's release");
    people.click(TARO, people.message("tonight's release"), IncidentButtons.of("acknowledge"));
    stage
        .systems()
        .inject((request, usual) ->
            Optional.of(
                request.method().equals("DELETE")
                    ? LoopbackHttp.Response.text(403, "forbidden")
                    : usual.get()));
    String run =
        people.start(TARO, "release-revert reason=\"The errors began after tonight's release\"");
    ChannelMessage approval = people.message(run, ApprovalReference.APPROVE);
    assertThat(approval.toString())
        .as("the commander is called")
        .contains(stage.person(HANAKO).slackUser());
    stage.skip(Duration.ofMinutes(2));
    assertThat(people.click(HANAKO, approval, ApprovalReference.APPROVE)).doesNotContain("TSK");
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

  /** At SEV2 a lead may approve, and at SEV1 only the commander. */
  private String itBecomesSev1WhileARunAsks() throws InterruptedException {
    String run =
        people.start(JIRO, "node-empty node=" + node + " reason=\"Its pods fail all requests\"");
    ChannelMessage approval = people.message(run, ApprovalReference.APPROVE);
    people.say(HANAKO, "severity SEV1 Most checkouts fail now, and the rollback did not help");
    if (!stage.isReal()) {
      people.incident("the lead is called", it -> !it.calls().isEmpty());
      people.say(TARO, "acknowledge");
    }
    people.incident("the lead has answered", it -> it.calls().isEmpty());
    people.say(HANAKO, "customer-update Status page: payments may fail; we are working on it");
    people.say(HANAKO, "phase identified The failing requests all go to pods on " + node);
    people.say(
        HANAKO,
        "status-update Most checkouts fail. The release is not the cause; we will move the pods off "
            + node);
    stage.skip(Duration.ofMinutes(6));
    assertThat(people.click(TARO, approval, ApprovalReference.APPROVE)).doesNotContain("TSK");
    RunView anew =
        people.run(
            run,
            "asks anew",
            it -> it.open().approvals().stream().anyMatch(one -> one.revision() == 2));
    assertThat(anew.changes()).isEmpty();
    assertThat(anew.open().approvals().getFirst().approvals())
        .containsExactly(List.of("@commander"));
    return run;
  }

  private void theCommandChangesInTheMiddleOfAnApproval(String run) throws InterruptedException {
    ChannelMessage approval = people.message(run, ApprovalReference.APPROVE, "is SEV1 now");
    people.message(IncidentButtons.of("more"), "Move all pods off");
    assertThat(people.click(TARO, approval, ApprovalReference.APPROVE))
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
    assertThat(people.submit(TARO)).contains("You are now the incident commander");
    assertThat(people.click(HANAKO, approval, ApprovalReference.APPROVE))
        .as("she no longer does")
        .contains("TSK");
    stage.skip(Duration.ofMinutes(1));
    assertThat(people.click(TARO, approval, ApprovalReference.APPROVE)).doesNotContain("TSK");
    assertThat(people.run(run, "ends", it -> it.state().ended()).state()).isEqualTo(RunState.DONE);
  }

  private void itRecovers() throws InterruptedException {
    stage.skip(Duration.ofMinutes(3));
    alert("resolved");
    people.say(TARO, "phase monitoring The error rate is back to normal");
    people.say(TARO, "status-update Checkout works again; we watch it for ten minutes");
    people.say(TARO, "customer-update Status page: payments work again");
    stage.skip(Duration.ofMinutes(10));
    people.message("payments work again");
    Barrier post = stage.slack().hold("chat.postMessage", Moment.AFTER_EFFECT);
    people.say(TARO, "phase resolved No errors for ten minutes");
    people.await("Slack has it", () -> Optional.of(post).filter(Barrier::reached));
    stage.crash(post::drop);
    people.incident("it is resolved", it -> it.phase() == IncidentPhase.RESOLVED);
    stage.skip(Duration.ofMinutes(30));
  }

  private void nothingWasLostOrDoubled(IncidentView signed) {
    assertThat(signed.missingFields()).isEmpty();
    assertThat(signed.prevention())
        .hasSize(4)
        .allMatch(actionItem -> !actionItem.ticket().isEmpty());
    assertThat(signed.log())
        .filteredOn(entry -> entry.kind() == Kind.COMMAND_TAKEN)
        .extracting(entry -> entry.subject() + ">" + entry.by())
        .containsExactly(">hanako", "hanako>taro");
    assertThat(signed.log())
        .filteredOn(entry -> entry.kind() == Kind.RUN_APPROVED)
        .extracting(IncidentEntry::by)
        .containsExactly(HANAKO, TARO, TARO);
    assertThat(signed.log())
        .filteredOn(entry -> entry.kind() == Kind.COMMAND_ASSIGNED)
        .extracting(IncidentEntry::subject)
        .containsExactly(JIRO, HANAKO);
    // A worker in this process outlives its crash long enough to report the answer that was lost.
    // A killed one may have been sending the first mail, which is reported and not sent again.
    assertThat(texts(signed, Kind.UNDELIVERED))
        .hasSizeLessThanOrEqualTo(1)
        .allMatch(text ->
            text.startsWith("the page to sre is not confirmed")
                || (stage.isReal() && text.startsWith("whether jiro was reached is not known")));

    assertThat(effects("page")).doesNotHaveDuplicates().contains(signed.id() + ":call-1:1:pager");
    people.await(
        "each page is resolved",
        () -> Optional.of(effects("resolve")).filter(keys -> keys.containsAll(effects("page"))));
    assertThat(people.messages()).extracting(ChannelMessage::metadata).doesNotHaveDuplicates();
    assertThat(people.messages("No errors for ten minutes")).hasSize(1);
    assertThat(stage.slack().pinned(signed.channel()))
        .singleElement()
        .asString()
        .contains("closed");
    assertThat(stage.slack().channels(stage.person(JIRO).slackUser())).hasSize(2);
  }

  private List<String> effects(String verb) {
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
