package dev.tasuki.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.StandingApi;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.ScheduleRequest;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.StandingView;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.sandbox.slack.Gestures;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.testing.SampleAlert;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Standing approvals pass between the terminal, the console and Slack. Two approvers make a quorum.
 */
final class StandingFrontEndsIT {
  private static final String API = "/api/v1/standing-approvals";
  private static final DemoPerson MEI = new DemoPerson("mei", "", "token-of-mei");
  private static final DemoPerson CLIENT = new DemoPerson("api:ci", "", "token-of-ci");
  private static final DemoPerson AGENT = new DemoPerson("api:holmes", "", "token-of-holmes");
  private static final String MORE =
      """
      runbook-settings: { pod-crashloop-recover: { triggers: { start: execute } } }
      storms: { settle: 0s }
      console: { enabled: true }
      api:
        clients:
          ci: { %s, runbooks: [announce], targets: [prod-a], modes: [execute] }
          holmes: { %s, runbooks: [announce], targets: [prod-a], modes: [diagnose, execute], agent: {} }
      """
          .formatted(tokens(CLIENT), tokens(AGENT));

  private static final String NIGHTLY =
      """
      runbook: nightly
      owner: "@sre-oncall"
      target: cluster
      lock: nodes
      triggers:
        - { source: schedule, cron: "30 HOUR * * *", zone: UTC, target: prod-a, start: execute }
      steps:
        - { id: aside, gate: Cordon it?, kubernetes.cordon: { node: node-30 } }
      """;

  @TempDir private static Path folder;
  @AutoClose private static Sandbox sandbox;

  private Cli taro;
  private Visitor mei;
  private FakeSlack slack;
  private Gestures hanako;

  @BeforeEach
  void signIn() {
    taro = new Cli(sandbox, DemoPerson.TARO);
    mei = Visitor.signedIn(sandbox.starterUrl(), MEI);
    slack = sandbox.slack().fake();
    hanako = slack.as(sandbox.person(DemoPerson.HANAKO).slackUser());
  }

  @BeforeAll
  static void start() throws IOException {
    Path runbooks = Files.createDirectory(folder.resolve("runbooks"));
    Files.writeString(
        runbooks.resolve("announce.yaml"), ResourceText.of(Recovery.class, "announce.yaml"));
    int distantHour = LocalTime.now(ZoneOffset.UTC).plusHours(12).getHour();
    Files.writeString(
        runbooks.resolve("nightly.yaml"), NIGHTLY.replace("HOUR", Integer.toString(distantHour)));
    sandbox = TestingTasuki.prepare(folder.resolve("sandbox"));
    sandbox.configure(yaml ->
        yaml.replace("runbooks: []", "runbooks: [" + Json.write(runbooks.toString()) + "]")
                .replace("\n  members:\n", "\n  members:\n    mei: { " + tokens(MEI) + " }\n")
                .replace("[hanako, taro]", "[hanako, taro, mei]")
                .replaceFirst("(?m)^shipped: .*", "shipped: [pod-crashloop-recover]")
                .replace("number: 1", "number: 2")
                .replace(
                    "  may:\n",
                    "  may:\n    - { verbs: [execute], who: [\"schedule:nightly\"] }\n    - { verbs: [reload], who: [taro] }\n")
                .replace(
                    "\npolicy:\n",
                    "\npolicy:\n  standing: [{ runbooks: [announce, nightly, pod-crashloop-recover], targets: [prod-a] }]\n")
            + MORE);
    sandbox.slack().fake().waitLonger();
    sandbox.startApplications();
  }

  @Test
  void aQuorumGrantsInSlackAndTheConsoleWhatWasRequestedInTheTerminal() throws Exception {
    String terms =
        taro.say(
            "standing",
            "request",
            "pod-crashloop-recover",
            "--target=prod-a",
            "--integration=main",
            "--alert=KubePodCrashLooping",
            "--allow=namespace=shop,cart",
            "--allow=workload=*",
            "--per-day=2",
            "--until=30d",
            "--reason=A rollback has fixed it twenty times");
    assertThat(terms).contains("\"shop\", \"cart\"", "up to 2 runs").doesNotContain("${");
    String id = found("sa-\\w+", terms);
    assertThat(grant(taro, id)).contains("somebody else must grant it");
    Cli jiro = new Cli(sandbox, DemoPerson.JIRO);
    assertThat(grant(jiro, id)).contains("does not list jiro");
    assertThat(jiro.say("standing", "revoke", id, "--reason=no")).contains("does not list jiro");

    click(id, RunButtons.SHOW_STANDING);
    hanako.awaitWindow("KubePodCrashLooping");
    hanako.submit();
    hanako.awaitTold(id);
    assertThat(show(id).state()).isEqualTo(StandingJudge.State.WAITING);
    Visitor.Form form = mei.get("/console/standing/" + id).form("standing grant");
    assertThat(mei.post(form.with("revision", "2")).text()).contains("not as it was shown");
    assertThat(mei.submit(form).text()).contains("granted by hanako, mei");
    assertThat(taro.say("standing")).contains(id, "in force");

    hanako.command("standing request " + id + " --per-day 1 --reason renewal");
    String renewal = found("sa-\\w+", hanako.awaitWindow("renewal").json().toString());
    assertThat(taro.say("standing", "show", renewal)).contains("\"shop\", \"cart\"", "1 run may");
    assertThat(taro.say("standing", "revoke", renewal, "--reason=too early"))
        .contains("revoked by taro");
    Visitor.Form revoke = mei.get("/console/standing/" + id).form("standing revoke");
    assertThat(mei.submit(revoke.with("reason", "enough")).text()).contains("revoked by mei");
  }

  @Test
  void theValuesOfARunAreRequestedInTheConsoleGrantedInTheTerminalAndRevokedInSlack()
      throws Exception {
    Recovery watch = Recovery.watching(sandbox);
    String run = alert("first");
    var _ = watch.awaitApprovalRequest(run);
    assertThat(taro.say("standing", "request", run, "--reason=early"))
        .contains("has not executed successfully");
    assertThat(mei.approve(run).html()).doesNotContain("/standing/request");
    watch.approve(run);
    var _ = watch.awaitEnd(run);

    Visitor.Seen asking =
        mei.get(
            found("/console/standing/request[^\"]+", mei.get(ConsoleLinks.runPath(run)).html()));
    assertThat(asking.html())
        .contains("name=\"alerts\" value=\"Noisy\"", "name=\"allow.mark\" value=\"*\"");
    Visitor.Form form =
        asking
            .form("standing request")
            .with("alerts", "Noisy", "allow.mark", "*")
            .with("objects", "5", "uses", "3")
            .with("reason", "<b>daily</b>");
    assertThat(mei.post(form.with("allow.times", "3..1")).text()).contains("is not a bound");
    Visitor.Seen page = mei.submit(form.with("allow.times", "1..3"));
    assertThat(page.text()).contains("mark: \"*\"", "times: 1 to 3", "<b>daily</b>");
    assertThat(page.html()).doesNotContain("standing grant");
    String id = ConsoleSandbox.lastPart(page);

    assertThat(taro.say("standing", "grant", id, "--digest=0123abcd"))
        .contains("not as it was shown");
    assertThat(grant(taro, id)).contains("So far, it was granted by taro");
    assertThat(grant(new Cli(sandbox, DemoPerson.HANAKO), id)).contains("in force");
    String unattended = alert("second");
    assertThat(watch.awaitEnd(unattended).state()).isEqualTo(RunState.DONE);
    assertThat(mei.get("/console/standing").html()).contains(id, ConsoleLinks.runPath(unattended));

    click(id, RunButtons.REVOKE_STANDING);
    hanako.awaitWindow("Runs will ask");
    hanako.fill("reason", "too noisy").submit();
    hanako.awaitTold("too noisy");
    assertThat(show(id).state()).isEqualTo(StandingJudge.State.REVOKED);
  }

  @Test
  void anEditThatOutdatesTheApprovalOfAScheduleShowsEverywhereUntilItsRenewalIsGranted()
      throws Exception {
    Cli second = new Cli(sandbox, DemoPerson.HANAKO);
    assertThat(taro.say("schedules")).contains("needs a person").doesNotContain("attention");
    String id =
        found(
            "sa-\\w+", taro.say("standing", "request", "nightly", "--target=prod-a", "--reason=x"));
    grant(second, id);
    mei.submit(mei.get("/console/standing/" + id).form("standing grant"));
    assertThat(taro.say("schedules")).contains(id + " covers the next run");
    assertThat(taro.say("failures")).doesNotContain("nightly");

    Path file = folder.resolve("runbooks/nightly.yaml");
    Files.writeString(file, Files.readString(file).replace("node-30", "node-3"));
    assertThat(taro.say("reload")).contains(id + " is outdated", "standing request " + id);
    assertThat(
            List.of(taro.say("schedules"), taro.say("failures"), mei.get("/console/status").text()))
        .allSatisfy(it -> assertThat(it).contains("needs attention", id + " does not cover"));
    String edit = "was \"node-30\", and is now \"node-3\"";
    assertThat(taro.say("standing", "show", id)).contains(edit, "node=node-30");

    String terms = taro.say("standing", "request", id, "--reason=again");
    String renewal = found("sa-\\w+", terms);
    assertThat(List.of(terms, mei.get("/console/standing/" + renewal).text()))
        .allSatisfy(
            it -> assertThat(it).contains("It renews " + id, edit, "Granting it ends " + id));
    assertThat(taro.say("failures")).contains("standing grant " + renewal);
    grant(second, renewal);
    mei.submit(mei.get("/console/standing/" + renewal).form("standing grant"));
    assertThat(taro.say("schedules")).contains(renewal + " covers").doesNotContain("attention");

    assertThat(show(id).state()).isEqualTo(StandingJudge.State.REPLACED);
    new StandingApi(sandbox).revoke(renewal);
    Files.writeString(file, Files.readString(file).replace("node-3", "node-30"));
    assertThat(taro.say("reload")).doesNotContain("is in force");
    assertThat(taro.say("standing", "show", id))
        .contains("its renewal " + renewal + " was granted");
    assertThat(taro.say("schedules")).contains("needs a person").doesNotContain("attention");
  }

  @Test
  void aPauseOfAScheduleSurvivesItsEditsAndItsRemoval() throws IOException {
    Path file = folder.resolve("runbooks/weekly.yaml");
    String runbook =
        """
        runbook: weekly
        owner: "@sre-oncall"
        parameters: { days: { type: int } }
        triggers: [{ source: schedule, cron: "0 0 29 2 *", zone: UTC, with: { days: %d } }]
        steps: [{ assert: params.days > 0, message: No days. }]
        """;
    Files.writeString(file, runbook.formatted(30));
    taro.say("reload");
    taro.say("schedules", "pause", weekly(ScheduleSummary.State.ACTIVE), "--reason=not now");

    Files.writeString(file, runbook.formatted(60));
    String said = taro.say("reload");
    assertThat(said)
        .contains(weekly(ScheduleSummary.State.PAUSED) + " stays paused (taro: not now)");

    Files.delete(file);
    taro.say("reload");
    Files.writeString(file, runbook.formatted(90));
    assertThat(taro.say("reload")).contains("stays paused");
    String id = weekly(ScheduleSummary.State.PAUSED);
    ScheduleRequest stale = new ScheduleRequest(id, false, "over", Optional.of("taro: earlier"));
    assertThat(
            sandbox
                .api()
                .post("/api/v1/schedules", sandbox.person(DemoPerson.TARO), Json.write(stale))
                .body())
        .contains("pause that you saw has ended");
    Files.delete(file);
    taro.say("reload");
  }

  /** Waits until Temporal has the schedule in this state, and returns its name. */
  private static String weekly(ScheduleSummary.State state) {
    Supplier<Optional<String>> look =
        () ->
            Stream.of(
                    Json.read(
                        sandbox
                            .api()
                            .get("/api/v1/schedules", sandbox.person(DemoPerson.TARO))
                            .body(),
                        ScheduleSummary[].class))
                .filter(it -> it.runbook().equals("weekly") && it.state() == state)
                .map(ScheduleSummary::id)
                .findFirst();
    assertThat(Await.until(Duration.ofMinutes(3), () -> look.get().isPresent())).isTrue();
    return look.get().orElseThrow();
  }

  @Test
  void clientsAndAgentsReachNoRoute() {
    for (DemoPerson caller : List.of(CLIENT, AGENT)) {
      assertThat(sandbox.api().get(API, caller).status()).isEqualTo(403);
      for (String route : List.of("", "/sa-1/grants", "/sa-1/revocation")) {
        assertThat(sandbox.api().post(API + route, caller, "{}").status()).isEqualTo(403);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "parameters": {"times": [1, 2]} | parameters.times
          "usesPerDay": "many" | usesPerDay
          "integration": "mian", "alerts": "*" | has no integration
          "integration": "main", "alerts": "*", "until": "2999-01-01T00:00:00Z" | for at most 90d
          """)
  void theApiSaysWhatIsWrongWithARequest(String fields, String why) {
    var answer =
        sandbox
            .api()
            .post(
                API,
                MEI,
                "{\"from\": \"announce\", \"target\": \"prod-a\", \"reason\": \"x\", "
                    + fields
                    + "}");
    assertThat(answer.status()).isBetween(400, 499);
    assertThat(answer.body()).contains(why);
  }

  /** Without a terminal, the first attempt shows the terms and the digest for the second. */
  private static String grant(Cli member, String id) {
    return member.say(
        "standing",
        "grant",
        id,
        "--digest",
        found("(?<=--digest )\\w+", member.say("standing", "grant", id)));
  }

  private StandingView show(String id) {
    return Json.read(taro.say("standing", "show", id, "-o", "json"), StandingView.class);
  }

  private void click(String id, String button) throws InterruptedException {
    Supplier<Optional<ChannelMessage>> posted =
        () ->
            slack.messages().stream()
                .filter(it -> it.text().contains(id) && it.toString().contains(button))
                .findFirst();
    assertThat(Await.until(Duration.ofMinutes(2), () -> posted.get().isPresent())).isTrue();
    hanako.click(posted.get().orElseThrow(), button);
  }

  private static String alert(String node) {
    var answer =
        sandbox.sendAlert(
            SampleAlert.of(
                "Noisy", sandbox.clusterName(), node, "firing", Instant.now(), new TreeMap<>()));
    assertThat(answer.runs()).as(answer.body()).hasSize(1);
    return answer.runs().getFirst();
  }

  private static String found(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError(text))
        .group();
  }

  private static String tokens(DemoPerson person) {
    return "tokens: [{ hash: \"%s\", expires: 2999-01-01 }]"
        .formatted(Json.digestOfText(person.token()));
  }
}
