package dev.tasuki.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.harness.ConsoleVisitor;
import dev.tasuki.journal.bundle.EvidenceBundle;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three of ten nodes are NotReady, which the shipped node-replace refuses. Its team allows that in
 * tasuki.yml; later it gets another version of the runbook, and sets more.
 */
@OnlyInLongSuite
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(LongSuite.UPGRADE)
final class RunbookSettingsIT {
  private static final String RUNBOOK = "node-replace";
  private static final DemoPerson AGENT = new DemoPerson("api:holmes", "", "token-of-holmes");
  private static final String THREE_LINES =
      """
      runbook-settings:
        node-replace:
          limits: { notReadyPercent: 40 }
      """;
  private static final String LATER =
      """
          parameters: { patience: 5s, steady: 5s }
          environments: { staging: { limits: { notReadyPercent: 15 } } }
          targets: { prod-a: { limits: { notReadyPercent: 10 }, parameters: { patience: 7s } } }
          triggers:
            add: [{ source: schedule, cron: "* * * * *", zone: UTC, target: prod-b, with: { node: NODE } }]
          steps:
            before-change: [{ run: mark-node, with: { node: "${params.node}" } }]
            after-verify: [{ run: tell, with: { text: "replaced ${params.node}" } }]
            on-failure: [{ run: tell, with: { text: "${state.run} on ${target.name}" } }]
        node-retier: { limits: { notReadyPercent: 5 } }
      rings:
        fleet: { waves: [{ targets: [prod-a, prod-b] }] }
      api:
        clients:
          holmes:
            tokens: [{ hash: "HASH", expires: 2999-01-01 }]
            runbooks: [node-replace]
            targets: [prod-a]
            modes: [diagnose, execute]
            agent: {}
      """;
  private static final Map<String, String> OWN_FILES =
      Map.of(
          "mark-node.yaml",
          """
          block: mark-node
          parameters: { node: { type: name } }
          steps:
            - { id: leases, action: kubernetes.list, with: { kind: Lease, namespace: kube-node-lease } }
            - id: mark
              title: Mark the node for the team
              action: kubernetes.taint-node
              with: { node: "${params.node}", key: example.com/leaving, effect: PreferNoSchedule }
          """,
          "tell.yaml",
          """
          block: tell
          parameters: { text: { type: string } }
          steps: [{ id: post, action: slack.post, with: { text: "Team: ${params.text}" } }]
          """,
          "on-staging.yaml",
          """
          runbook: on-staging
          title: Replace a node of staging
          category: node
          owner: "@sre-oncall"
          target: cluster
          parameters: { node: { type: name } }
          steps: [{ id: child, run: node-replace, target: prod-b, with: { node: "${params.node}" } }]
          """);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  static Path folder;

  @AutoClose private static Sandbox sandbox;
  private static Path runbooks;
  private static Recovery first;
  private static Recovery second;
  private static Recovery third;

  @BeforeAll
  static void start() throws IOException {
    sandbox =
        Sandbox.prepare(
            SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("box")).withNodes(10));
    runbooks = OwnRunbook.runbooksIn(folder, sandbox);
    sandbox.configure(
        yaml -> (yaml.contains("\nconsole:") ? yaml : yaml + "console: {}\n") + THREE_LINES);
    sandbox.slack().fake().waitLonger();
    sandbox.startApplications();
    first = Recovery.ofSomeNode(sandbox);
    second = Recovery.ofSomeNode(sandbox);
    third = Recovery.ofSomeNode(sandbox);
  }

  /** A file in a folder stands in for the runbook of a later release. */
  private static void upgradeAndSetMore() throws IOException {
    Path shipped = TestingTasuki.home().resolve("runbook-defs/library/nodes/node-replace");
    for (String name : List.of(RUNBOOK + ".yaml", RUNBOOK + ".ja.yaml")) {
      Files.writeString(
          runbooks.resolve(name),
          Files.readString(shipped.resolve(name)).replaceFirst("\ntitle: ", "\ntitle: v2 "));
    }
    for (Map.Entry<String, String> file : OWN_FILES.entrySet()) {
      Files.writeString(runbooks.resolve(file.getKey()), file.getValue());
    }
    sandbox.configure(yaml ->
        yaml.replace("language: en", "language: ja")
                .replaceFirst(
                    "  prod-b: \\{ environment: production(.*\n)",
                    "  prod-b: { environment: staging$1  prod-c: { environment: production$1")
            + LATER
                .replace("NODE", third.node())
                .replace("HASH", Json.digestOfText(AGENT.token())));
    sandbox.killWorker();
    sandbox.killStarter();
    sandbox.startApplications();
  }

  @Test
  @Order(1)
  void aRunThatWaitsForApprovalKeepsItsLimitWhenTheRunbookAndItsSettingsChange()
      throws IOException {
    PlanAnswer plan =
        Json.read(post("plans", request("prod-a", "execute")).body(), PlanAnswer.class);
    String run = first.alert();
    assertThat(first.awaitApprovalRequest(run).open().approvals()).isNotEmpty();

    upgradeAndSetMore();

    first.approve(run);
    first.assertReplacedOnce(first.awaitEnd(run));
    assertThat(slack()).doesNotContain("Team: replaced");
    assertThat(evidence(run)).contains("limits.notReadyPercent", "More than 40 % of the nodes");
    StartRequest shown =
        request("prod-a", "execute").confirmed(Optional.of("prod-a"), plan.definitionDigest());
    assertThat(post("runs", shown).body()).contains("TSK305");
  }

  @Test
  void anAlertGetsTheLimitOfItsTargetInJapaneseAndTheTeamIsToldOfTheRefusal() {
    assertRefusedAt(10, third.alert());
    eventually(RunbookSettingsIT::slack, "Team: refused on prod-a");
  }

  @Test
  void eachRunOfARingAChildAndAScheduledRunHaveTheLimitOfTheirOwnTarget() {
    String ring = started(post("runs", request("fleet", "diagnose")));
    String parent =
        ManualStart.execute(sandbox, "on-staging", Map.of("node", third.node()), "it is down");

    assertRefusedAt(10, ring + ":target1");
    assertRefusedAt(15, ring + ":target2");
    assertRefusedAt(15, parent + ":child");
    String scheduled = "/api/v1/runs?person=schedule:" + RUNBOOK;
    eventually(() -> Recovery.read(sandbox, scheduled, JsonNode.class).toString(), "prod-b");
    assertRefusedAt(15, Recovery.read(sandbox, scheduled, JsonNode.class).at("/0/id").asText());
  }

  @Test
  void anAgentIsToldOfTheSettingsAndCannotProposeOwnStepsThatNoGateCovers() {
    Map<String, Object> run =
        new TreeMap<>(Map.of("runbook", RUNBOOK, "parameters", Map.of("node", third.node())));

    assertThat(call("plan", run).path("settings").toString())
        .contains("limits.notReadyPercent = 10 (default: 20), on prod-a");
    assertRefusedAt(10, call("diagnose", run).path("run").asText());
    run.put("reason", "It stays down.");
    assertThat(answer("propose", run)).contains("TSK311", "ask a member to start it");
  }

  @Test
  void everyPlanShowsWhatWasSetAndNoFormSendsTheDefaultOfAnotherTarget() throws Exception {
    String typed = "plan node-replace node=%s target=prod-b".formatted(third.node());
    String taro = sandbox.person("taro").slackUser();
    var _ = sandbox.slack().fake().command(taro, typed);
    eventually(
        () -> sandbox.slack().fake().modal(taro).toString(), "notReadyPercent = 15", "staging");

    assertThat(new Cli(sandbox, "taro").say("plan", RUNBOOK, "--target", "prod-a", "-p", "node=n"))
        .contains("notReadyPercent = 10 (default: 20), on prod-a", "Mark the node for the team");

    try (ConsoleVisitor console = new ConsoleVisitor(sandbox, "taro")) {
      String form = "/console/runbooks/" + RUNBOOK;
      assertThat(console.page(form))
          .containsPattern("name=\"value.steady\"[^>]*value=\"5s\"")
          .doesNotContainPattern("name=\"value.patience\"[^>]*value=\"\\d");
      Map<String, String> filled =
          Map.of("do", "plan", "target", "prod-a", "mode", "execute", "value.node", "n");
      assertThat(console.submit(form, filled))
          .contains("notReadyPercent = 10", "parameters.patience = 7s");
    }
  }

  @Test
  void theRolesCoverOwnStepsAndTheDoctorFindsAMisspeltRunbook() {
    assertThat(local("permissions", RUNBOOK, "--format", "rbac")).contains("leases");
    assertThat(local("doctor")).contains("the settings for node-retier have no effect");
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void theThreeLinesHoldForTheNewRunbookWithOwnStepsBeforeAndAfterIt() {
    var _ = Recovery.ofSomeNode(sandbox);
    String run =
        ManualStart.execute(sandbox, "prod-c", RUNBOOK, Map.of("node", second.node()), "down");

    RunView asking = second.awaitApprovalRequest(run);
    assertThat(asking.title()).startsWith("v2 ");
    assertThat(sandbox.kubernetes().node(second.node()).toString()).contains("example.com/leaving");
    second.approve(run);
    second.assertReplacedOnce(second.awaitEnd(run));
    assertThat(slack()).contains("Team: replaced " + second.node());
  }

  private static void assertRefusedAt(int percent, String run) {
    RunView end = third.awaitEnd(run);
    assertThat(end.state()).as("%s", end).isEqualTo(RunState.REFUSED);
    assertThat(Json.write(end)).contains("ノードの " + percent + " % 超");
  }

  private static StartRequest request(String target, String mode) {
    return new StartRequest(
        RUNBOOK,
        Optional.of(target),
        new TreeMap<>(Map.of("node", third.node())),
        Optional.of(mode),
        Optional.empty(),
        Optional.empty());
  }

  private static StarterApi.Answer post(String path, StartRequest request) {
    return sandbox.api().post("/api/v1/" + path, sandbox.person("taro"), Json.write(request));
  }

  private static String started(StarterApi.Answer answer) {
    assertThat(answer.status()).as(answer.body()).isEqualTo(202);
    return Json.read(answer.body(), JsonNode.class).path("id").asText();
  }

  private static String answer(String tool, Map<String, Object> arguments) {
    Map<String, Object> params = Map.of("name", tool, "arguments", arguments);
    String request =
        Json.write(Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/call", "params", params));
    return sandbox.api().post("/api/v1/mcp", AGENT, request).body();
  }

  private static JsonNode call(String tool, Map<String, Object> arguments) {
    String answer = answer(tool, arguments);
    JsonNode result = Json.read(answer, JsonNode.class).at("/result/structuredContent");
    assertThat(result.isObject()).as(answer).isTrue();
    return result;
  }

  private static String local(String... arguments) {
    Stream<String> file = Stream.of("--config", sandbox.configuration().toString());
    return Cli.run(Stream.concat(Stream.of(arguments), file).toList()).text();
  }

  private static String evidence(String run) throws IOException {
    Path file = folder.resolve("run.zip");
    String said = local("evidence", "export", run, "--out", file.toString());
    assertThat(file).as(said).exists();
    return EvidenceBundle.read(file).parts().values().stream()
        .map(part -> new String(part, UTF_8))
        .collect(Collectors.joining());
  }

  private static String slack() {
    return sandbox.slack().fake().messages().toString();
  }

  private static void eventually(Supplier<String> seen, String... texts) {
    var _ =
        Await.until(Duration.ofSeconds(90), () -> Stream.of(texts).allMatch(seen.get()::contains));
    assertThat(seen.get()).contains(texts);
  }
}
