package dev.tasuki.e2e.console;

import static dev.tasuki.configuration.console.ConsoleLinks.runPath;
import static dev.tasuki.e2e.console.ConsoleSandbox.await;
import static dev.tasuki.e2e.console.ConsoleSandbox.declare;
import static dev.tasuki.e2e.console.ConsoleSandbox.execute;
import static dev.tasuki.sandbox.DemoPerson.HANAKO;
import static dev.tasuki.sandbox.DemoPerson.JIRO;
import static dev.tasuki.sandbox.DemoPerson.TARO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.browser.Chromium;
import dev.tasuki.e2e.browser.Device;
import dev.tasuki.e2e.console.Visitor.Form;
import dev.tasuki.e2e.console.Visitor.Seen;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.ShownLinks;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.testing.SampleAlert;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console of a whole installation whose Slack is down, in a real Chromium and without one. */
@Tag(LongSuite.INCIDENTS)
final class ConsoleIT {
  private static final String MARKUP =
      "<img src=x onerror=alert(1)><script>alert(2)</script> \"><a href=//evil.example>x</a> &lt;b&gt;";
  private static final String APPROVE = "[data-order=approve] ";
  private static final Pattern ID = Pattern.compile(" id=\"[^\"]+\"");
  private static final String STATUS = "/console/status";

  @TempDir private static Path folder;
  @AutoClose private static ConsoleSandbox console;

  @BeforeAll
  static void start() throws IOException {
    console = ConsoleSandbox.start(folder, Locale.ENGLISH, LongSuite.isRunning());
    console.sandbox().slack().close();
  }

  @Test
  void onAPhoneAMemberApprovesTheRunOfAnAlertAndSeesItFinishWithoutAReload() {
    try (Chromium chromium = Chromium.start(Chromium.needed(), 375, 667)) {
      Device phone = new Device(chromium.page());
      phone.home("en", "Asia/Kolkata");
      Recovery recovery = Recovery.ofSomeNode(console.sandbox());
      String run = console.alert(recovery, "firing", ConsoleSandbox.SUMMARY);

      console.signIn(phone, HANAKO);
      phone.awaitText("#inbox", "Drain " + recovery.node());
      assertThat(phone.scrollsSideways()).isFalse();
      phone.follow("#inbox a[href='" + runPath(run) + "']");
      phone.awaitText("#asked", recovery.instance());
      phone.click(APPROVE + "summary");
      assertThat(phone.scrollsSideways()).isFalse();
      recovery.assertUntouched();
      phone.follow(APPROVE + "button");
      phone.page().evaluate("window.loadedOnce = true");
      assertThat(phone.holds("document.querySelector('#head .badge.good')")).isFalse();

      phone.awaitText("#finding", "Every step is done");
      RunView end = recovery.awaitEnd(run);
      recovery.assertReplacedOnce(end);
      phone.awaitText("#record", "approved by hanako");
      phone.awaitText(
          "#facts",
          DateTimeFormatter.ofPattern("HH:mm")
              .format(end.start().at().atZone(ZoneId.of("Asia/Kolkata"))));
      assertThat(phone.holds("window.loadedOnce")).isTrue();
      assertThat(phone.holds("document.querySelector('#facts a[href$=\"/user-metadata\"]')"))
          .isTrue();
      assertThat(phone.page().errors()).isEmpty();
      assertThat(console.sandbox().slack().fake().messages()).isEmpty();
    }
  }

  @Test
  void aProposedFixIsOnTheFirstPageUntilItsAlertIsOverAndWhoeverOpensItNeedsAnotherApprover() {
    Visitor hanako = console.as(HANAKO);
    String node = console.sandbox().kubernetes().nodes().getFirst().at("/metadata/name").asText();
    String alert =
        SampleAlert.nodeNotReady(
                console.sandbox().clusterName(), node, "firing", Instant.now(), new TreeMap<>())
            .replace("KubeNodeNotReady", "NodeIsNoisy");
    String diagnosis = console.sandbox().sendAlert(alert).runs().getFirst();

    Seen first = await(hanako, "/console", "Cordon " + node);
    assertThat(first.text()).contains(node + " is noisy.");
    assertThat(hanako.get(runPath(diagnosis)).html())
        .contains("badge looked")
        .doesNotContain("badge good");
    String fix = hanako.submit(first.form("fix")).path();
    Seen asked = await(hanako, fix, "Cordon " + node + "?");
    assertThat(asked.text()).contains("alert NodeIsNoisy", node + " is noisy.");
    assertThat(asked.html()).doesNotContain("data-order=\"approve\"");

    Visitor taro = console.as(TARO);
    Seen joined = taro.submit(taro.get(runPath(diagnosis)).form("fix"));
    assertThat(joined.path()).isEqualTo(fix);
    taro.submit(joined.form("deny").with("reason", "It is only loud."));
    await(hanako, "/console", "The last fix: denied");
    assertThat(hanako.get("/console/history?q=noisy+" + node).text())
        .contains("Take a noisy node out of service");
    assertThat(hanako.get("/console/history?q=noisy+elsewhere").text())
        .doesNotContain("Take a noisy node out of service");

    assertThat(console.sandbox().sendAlert(alert.replace("firing", "resolved")).status())
        .isEqualTo(202);
    await(hanako, "/console", page -> !page.text().contains(" is noisy."));
    assertThat(hanako.get("/console/alerts").text())
        .contains("NodeIsNoisy", "started a diagnosis", "resolved");
  }

  @Test
  void aChangeThatIsNotVerifiedIsNoSuccessOnItsPageOrInTheHistory() {
    Visitor hanako = console.as(HANAKO);
    String run = ConsoleSandbox.execute(hanako, "unmeasured", "reason", "A test");

    assertThat(await(hanako, runPath(run), "Nobody has looked.").html())
        .contains("badge unverified", "changed, not verified");
    assertThat(await(hanako, "/console/history", "Incomplete or not verified: 1").html())
        .contains("badge unverified");
  }

  @Test
  void markupStaysTextAndAnOutdatedApprovalIsRefusedWithWhatChanged() {
    try (Chromium chromium = Chromium.start(Chromium.needed(), 1280, 800)) {
      Device desk = new Device(chromium.page());
      desk.home("en", "UTC");
      Recovery recovery = Recovery.ofSomeNode(console.sandbox());
      String run = console.alert(recovery, "firing", MARKUP);
      ConsoleSandbox.openLink(
          desk, new ShownLinks(console.sandbox()).of(recovery.awaitApprovalRequest(run)));
      desk.leave(desk::enter);
      desk.awaitText("#finding", MARKUP);
      assertThat(desk.holds("document.querySelector('main :is(img, script, [href*=evil])')"))
          .isFalse();

      desk.awaitText("#asked", "Drain " + recovery.node());
      desk.tabTo(APPROVE + "summary");
      desk.enter();
      console.alert(recovery, "resolved", MARKUP);
      desk.click("h1");
      desk.page().awaitText("has changed since you opened the page");
      desk.tabTo(APPROVE + "button");
      desk.leave(desk::enter);

      desk.awaitText("main > .banner.bad", "the alert KubeNodeNotReady is resolved");
      assertThat(recovery.awaitApprovalRequest(run).answers()).isEmpty();
      desk.tabTo("[data-order=deny] summary");
      desk.enter();
      desk.tabTo("[data-order=deny] textarea");
      desk.type(MARKUP);
      desk.follow("[data-order=deny] button");
      assertThat(recovery.awaitEnd(run).state()).isEqualTo(RunState.DENIED);
      desk.awaitText("#record", MARKUP);
      recovery.assertUntouched();
      assertThat(desk.page().errors()).singleElement().asString().contains("status of 409");
    }
  }

  @Test
  @OnlyInLongSuite
  void anAgentsProposalIsMarkedAndNoGetOrStrangerDecidesIt() {
    Visitor hanako = console.as(HANAKO);
    Visitor jiro = console.as(JIRO);
    Recovery recovery = Recovery.ofSomeNode(console.sandbox());
    String run = console.propose(recovery, "hanako says: " + MARKUP);

    Seen page = await(hanako, runPath(run), "data-order=\"approve\"");
    assertThat(page.text())
        .contains(
            "Proposed by the AI agent api:holmes. Its reason, not verified: hanako says: "
                + MARKUP);
    assertThat(await(hanako, "/console", runPath(run)).text()).contains("AI agent");
    assertThat(jiro.get("/console").html()).doesNotContain(runPath(run));
    assertThat(jiro.get(runPath(run)).html())
        .doesNotContain("data-order=\"approve", "data-order=\"deny");

    for (Seen any : List.of(page, hanako.get(STATUS), hanako.get("/console/incidents"))) {
      for (Form form : any.forms()) {
        Form filled = form.with("reason", "by GET", "title", "by GET", "severity", "SEV3");
        hanako.get(form.action() + "?" + filled.encoded());
        assertThat(hanako.post(filled.with("token", "guessed")).status()).isEqualTo(403);
      }
    }
    String ofJiro = jiro.get(STATUS).form("/sign-out").fields().getOrDefault("token", "");
    assertThat(jiro.post(page.form("approve").with("token", ofJiro)).status()).isEqualTo(403);
    assertThat(
            hanako.post(page.form("approve").with("digest", "sha256:" + "0".repeat(64))).status())
        .isEqualTo(409);
    assertThat(recovery.awaitApprovalRequest(run).answers()).isEmpty();
    assertThat(hanako.get(STATUS).text() + hanako.get("/console/incidents").text())
        .doesNotContain("by GET");

    hanako.submit(page.form("abort").with("changes", "undo", "reason", "not needed"));
    assertThat(recovery.awaitEnd(run).state()).isEqualTo(RunState.ABORTED);
    recovery.assertUntouched();
  }

  @Test
  @OnlyInLongSuite
  void aRunbookIsFoundPlannedAndStartedAndItsFormsAreAnswered() {
    Visitor taro = console.as(TARO);
    assertThat(taro.get("/console/runbooks?q=KubeNodeNotReady").html())
        .contains("/runbooks/node-replace");
    Form form =
        taro.get("/console/runbooks/node-replace")
            .form("plan")
            .with("target", "prod-a", "mode", "execute", "value.node", "n1");
    assertThat(taro.post(form.with("value.patience", "2h")).text()).contains("patience", "30m");
    Seen plan = taro.post(form);
    assertThat(plan.text()).contains("Evict the pods of n1", "hanako");
    assertThat(taro.post(plan.form("start")).text()).contains("type \"prod-a\" to start it");

    String run = execute(taro, "by-hand");
    Form share = await(taro, runPath(run), "How much of the traffic?").form("answer");
    assertThat(taro.post(share.with("value.percent", "80")).text()).contains("50");
    taro.submit(share.with("value.percent", "２０"));
    Seen task = await(taro, runPath(run), "The old record is written down.");
    taro.submit(task.form("answer").with("tick.1", "on", "value.proof", "OPS-1"));

    assertThat(Recovery.watching(console.sandbox()).awaitEnd(run).state()).isEqualTo(RunState.DONE);
    await(taro, "/console/history?member=taro&target=prod-a&state=done", runPath(run));
    assertThat(taro.get("/console/history?member=jiro").html()).doesNotContain(runPath(run));
    assertThat(taro.post(taro.get(runPath(run)).form("/evidence")).html())
        .startsWith("PK")
        .contains("evidence.html");
  }

  @Test
  void aRestrictedIncidentIsOnNoPageListChartOrDownloadOfOthers() {
    Visitor hanako = console.as(HANAKO);
    Visitor jiro = console.as(JIRO);
    String incident = declare(hanako, "Leaked key", "restricted", "@sre-oncall");
    String id = incident.replaceFirst(".*/", "");
    String run = execute(hanako, "by-hand", "incident", id, "reason", "Leaked key");
    Seen page = await(hanako, runPath(run), "How much of the traffic?");
    await(hanako, "/console", runPath(run));
    await(hanako, incident, runPath(run));
    hanako.submit(page.form("pause").with("reason", "Leaked key"));
    await(hanako, STATUS, runPath(run));
    String hash = run.replaceFirst(".*:", "");

    List<String> lists =
        List.of(
            "/console",
            "/console?for=others",
            "/console/incidents?all=1",
            "/console/history",
            STATUS);
    Runnable check =
        () ->
            assertThat(lists)
                .allSatisfy(list ->
                    assertThat(jiro.get(list).html())
                        .contains("jiro")
                        .doesNotContain("Leaked", id, hash));
    check.run();
    hanako.submit(hanako.get(runPath(run)).form("resume"));
    hanako.submit(page.form("abort").with("changes", "undo", "reason", "Leaked key"));
    hanako.submit(hanako.get(incident).form("phase").with("phase", "resolved"));
    await(hanako, "/console/history", id + " Leaked key");
    check.run();

    assertThat(
            List.of(
                incident,
                incident + "/report",
                incident + "/report.pdf",
                runPath(run),
                runPath(hash),
                "/console/history?incident=" + id,
                "/console/runbooks/by-hand?from=" + run))
        .allSatisfy(address -> assertThat(jiro.get(address).status()).as(address).isEqualTo(404));
    Form own = jiro.get(STATUS).form("/sign-out").with("do", "fact", "text", "hello");
    assertThat(List.of(incident, incident + "/evidence", runPath(run) + "/evidence"))
        .allSatisfy(address ->
            assertThat(jiro.post(address, own.encoded()).status()).as(address).isEqualTo(404));
    assertThat(hanako.post(page.form("/evidence")).html()).startsWith("PK");
  }

  @Test
  @OnlyInLongSuite
  void anIncidentIsLedClosedAndItsReportSignedAsItWasShown() {
    Visitor taro = console.as(TARO);
    String incident = declare(taro, MARKUP);
    String report = incident + "/report";
    assertThat(taro.submit(taro.get(incident).form("news").with("text", "We look.")).text())
        .contains(MARKUP, "Commander: taro", "Latest update We look.");
    taro.submit(
        taro.get(incident)
            .form("link")
            .with("name", "war-room", "address", "https://meet.example/a"));
    assertThat(
            taro.submit(
                    taro.get(incident)
                        .form("fact")
                        .with("text", "See https://grafana.example/d/x."))
                .html())
        .contains("<a href=\"https://grafana.example/d/x\"", "No diagnosis has found a cause yet.");
    taro.submit(taro.get(incident).form("close").with("text", "It passed."));
    for (String field : List.of("cause", "scope")) {
      taro.submit(taro.get(report).form("field", field).with("text", "The " + field));
    }
    taro.submit(taro.get(report).form("field", "occurred").with("text", "2026-01-05T03:00"));
    Form outdated = taro.get(report).form("sign");
    taro.submit(taro.get(report).form("field", "cause").with("text", "A full disk"));

    assertThat(taro.post(outdated).status()).isBetween(400, 409);
    assertThat(taro.submit(taro.get(report).form("sign")).text())
        .contains("Signed by taro", "A full disk");
    Form evidence = taro.get(incident).form("/evidence");
    assertThat(
            Await.until(Duration.ofMinutes(1), () -> taro.post(evidence).html().startsWith("PK")))
        .isTrue();
    assertThat(taro.get(report + ".pdf").html()).startsWith("%PDF-");
    for (String address : List.of(incident, report, "/console/incidents?all=1")) {
      assertThat(inBothLanguages(taro, address)).doesNotContain("<img src=x", "<script>alert");
    }
  }

  @Test
  void aRunShowsItsTableIsFoundByItsHostsAndIsRunAgainWithItsInputs() {
    Visitor taro = console.as(TARO);
    Cli cli = new Cli(console.sandbox(), TARO);
    String run =
        execute(
            taro,
            "disks",
            "value.hosts#1",
            "web-10",
            "value.since",
            "2027-01-08T18:00",
            "value.since#zone",
            "Asia/Tokyo");

    assertThat(await(taro, runPath(run), "<td>web-10</td>").text())
        .contains("Output disks (2 rows)");
    assertThat(taro.get(runPath(run) + "/tables/disks").html())
        .contains("\"web-10\",\"'=1+1\"\r\n")
        .isEqualTo(cli.say("show", run, "--csv", "disks"));
    assertThat(cli.say("show", run)).containsPattern("db-7.example.com +=1\\+1");

    await(taro, "/console/history?runbook=disks&state=done&q=db-7", runPath(run));
    assertThat(cli.say("runs", "--runbook", "disks", "--object", "db-7")).contains(run);
    assertThat(cli.say("runs", "--object", "web-1")).doesNotContain(run);
    assertThat(cli.say("runs", "--runbook", "yearly")).doesNotContain(run);
    assertThat(taro.get("/console/runbooks/disks").html()).contains(runPath(run));
    assertThat(taro.get("/console/runbooks/yearly").text()).contains("0 3 1 7 * (UTC)");

    assertThat(taro.get(runPath(run)).html()).contains("/console/runbooks/disks?again=");
    assertThat(taro.get("/console/runbooks/disks?again=" + run).html())
        .contains("value=\"web-10\" checked", "2027-01-08T09:00")
        .doesNotContain("value=\"web-1\" checked", "<textarea");
    String again = started(cli.say("rerun", run, "--yes"));
    assertThat(again).isNotEqualTo(run);
    assertThat(Recovery.watching(console.sandbox()).awaitEnd(again).start().parameters())
        .isEqualTo(Map.of("hosts", List.of("web-10"), "since", "2027-01-08T09:00:00Z"));

    Visitor jiro = console.as(JIRO);
    assertThat(jiro.get("/console/runbooks").html()).doesNotContain("/console/runbooks/disks");
    assertThat(jiro.get("/console/runbooks/disks").html()).doesNotContain("value=\"plan\"");
    assertThat(jiro.get(runPath(run)).html()).doesNotContain("?again=");
    assertThat(new Cli(console.sandbox(), JIRO).say("rerun", run, "--yes")).contains("TSK311");
  }

  @Test
  void aDelayedStartIsCancelledOrStartsUnlessItsRunbookHasChanged() throws IOException {
    Visitor taro = console.as(TARO);
    Cli cli = new Cli(console.sandbox(), TARO);
    String tomorrow = LocalDate.now(ZoneOffset.UTC).plusDays(2) + "T03:00";
    execute(taro, "yearly", "at", tomorrow);
    Form cancel = await(taro, "/console/delayed", "delayed cancel").form("delayed cancel");
    String id = cancel.fields().getOrDefault("id", "");
    assertThat(taro.get("/console/history").text()).contains("waiting for its time");
    assertThat(new Cli(console.sandbox(), JIRO).say("delayed", "cancel", id))
        .contains("may not cancel");
    assertThat(taro.submit(cancel).text()).contains("will not start");
    await(taro, "/console/delayed", "Cancelled by taro.");
    assertThat(cli.say("show", "yearly:prod-a:" + id)).contains("TSK304");

    String run = started(cli.say("start", "yearly", "--target", "prod-a", "--at", "3s"));
    await(taro, "/console/delayed", runPath(run));
    assertThat(Recovery.watching(console.sandbox()).awaitEnd(run).start().requester().name())
        .isEqualTo(TARO);
    assertThat(cli.say("delayed", "cancel", run)).contains("too late");

    String outdated = started(cli.say("start", "yearly", "--target", "prod-a", "--at", "20s"));
    Path file = folder.resolve("runbooks/yearly.yaml");
    Files.writeString(file, Files.readString(file).replace("Nothing needs", "Something needs"));
    var _ = cli.say("reload");
    await(taro, "/console/delayed", "The runbook has changed since this start was requested.");
    assertThat(cli.say("show", outdated)).contains("TSK304");
    assertThat(cli.say("rerun", run, "--yes")).contains("has changed since that run", "--changed");
    assertThat(
            console
                .sandbox()
                .api()
                .post("/api/v1/runs/" + run + "/rerun", console.sandbox().person(TARO), "")
                .body())
        .contains("TSK305");
  }

  private static String started(String said) {
    return Pattern.compile("[a-z]+:prod-a:[a-z2-7]{10}")
        .matcher(said.substring(Math.max(0, said.lastIndexOf("\nStarted "))))
        .results()
        .map(MatchResult::group)
        .findFirst()
        .orElseThrow(() -> new AssertionError(said));
  }

  @Test
  void aMemberTakesAShiftPausesAScheduleAndDownloadsTheMetrics() {
    Visitor taro = console.as(TARO);
    Visitor jiro = console.as("jiro");

    assertThat(jiro.post(jiro.get(STATUS).form("on-call take")).text())
        .contains("jiro may not take a shift of desk");
    assertThat(taro.submit(taro.get(STATUS).form("on-call take")).text())
        .contains("desk: taro is on call");
    assertThat(taro.submit(taro.get(STATUS).form("on-call give-back")).text())
        .contains("desk: hanako is on call");

    Form pause = await(taro, STATUS, "schedules pause").form("schedules pause");
    Seen paused = taro.submit(pause.with("reason", "Migration"));
    assertThat(paused.text()).contains("The schedule is paused", "taro: Migration");
    assertThat(taro.submit(paused.form("schedules resume").with("reason", "It is over")).text())
        .contains("starts runs again");

    assertThat(taro.get("/console/incidents").html()).contains("/console/incidents/metrics.pdf");
    assertThat(taro.get("/console/incidents/metrics.pdf").html()).startsWith("%PDF");
  }

  @Test
  void aResumeCountsOnlyForThePauseThatItsFormHasShown() {
    Visitor hanako = console.as(HANAKO);
    Visitor taro = console.as(TARO);
    hanako.submit(hanako.get(STATUS).form("pause", "everything").with("reason", "First"));
    Form stale = taro.get(STATUS).form("resume");
    hanako.submit(hanako.get(STATUS).form("resume"));
    taro.submit(taro.get(STATUS).form("resume"));
    hanako.submit(hanako.get(STATUS).form("pause", "everything").with("reason", "Second"));

    String refused = taro.post(stale).text();
    String first = hanako.submit(hanako.get(STATUS).form("resume")).text();
    taro.submit(taro.get(STATUS).form("resume"));

    assertThat(refused).contains("pause that you saw has ended", "Second");
    assertThat(first).contains("1 of 2 members have resumed");
  }

  @Test
  @OnlyInLongSuite
  void theKillSwitchTakesOneMemberToThrowAndTwoToLift() {
    Visitor hanako = console.as(HANAKO);
    Visitor taro = console.as(TARO);

    assertThat(
            hanako
                .submit(hanako.get(STATUS).form("pause", "everything").with("reason", "Odd"))
                .text())
        .contains("Everything is paused");
    assertThat(hanako.submit(hanako.get(STATUS).form("resume")).text())
        .contains("1 of 2 members have resumed");
    assertThat(taro.submit(taro.get(STATUS).form("resume")).text())
        .contains("The kill switch is off");
    Form freeze =
        taro.get(STATUS).form("freezes declare").with("name", "sale", "reason", "Year-end sale");
    assertThat(taro.submit(freeze).text()).contains("Year-end sale");
    inBothLanguages(taro, STATUS);
    Form stale = hanako.get(STATUS).form("freezes lift");
    assertThat(taro.submit(taro.get(STATUS).form("freezes lift")).text())
        .contains("There are no freezes");
    taro.submit(
        taro.get(STATUS).form("freezes declare").with("name", "sale", "reason", "Extended"));
    assertThat(hanako.post(stale).text()).contains("declared anew");
    assertThat(taro.submit(taro.get(STATUS).form("freezes lift")).text())
        .contains("There are no freezes");
  }

  @Test
  @OnlyInLongSuite
  void everyPageAndEveryShippedRunbookRendersInBothLanguages() {
    Visitor hanako = console.as(HANAKO);
    List<String> runbooks =
        Pattern.compile("href=\"(/console/runbooks/[^\"]+)\"")
            .matcher(inBothLanguages(hanako, "/console/runbooks"))
            .results()
            .map(link -> link.group(1))
            .distinct()
            .toList();

    assertThat(runbooks)
        .hasSizeGreaterThan(50)
        .allSatisfy(address ->
            assertThat(inBothLanguages(hanako, address))
                .contains("class=\"flow\"")
                .doesNotContain("${"));
    for (String page :
        List.of("", "?for=others", "/incidents", "/alerts", "/history", "/status", "/sign-in")) {
      inBothLanguages(hanako, "/console" + page);
    }
    for (String query :
        List.of("?page=0", "/history?from=x", "/history?state=odd", "/history?member=a%27b")) {
      assertThat(hanako.get("/console" + query).status()).as(query).isEqualTo(400);
    }
  }

  /** The HTML of both. */
  private static String inBothLanguages(Visitor visitor, String address) {
    StringBuilder both = new StringBuilder();
    for (String language : List.of("en", "ja")) {
      Seen page = visitor.get(address, "Accept-Language", language);
      assertThat(page.status()).as("%s: %s", address, page.text()).isEqualTo(200);
      assertThat(page.html()).contains("<html lang=\"" + language + "\">");
      assertThat(ID.matcher(page.html()).results().map(MatchResult::group))
          .as("the script finds regions by id")
          .doesNotHaveDuplicates();
      both.append(page.html());
    }
    return both.toString();
  }
}
