package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.e2e.console.Visitor;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.harness.ssh.SshHost;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.Gestures;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pasted commands from Slack, the console and the official MCP client, with a real SSH host. */
@Tag(LongSuite.KILLS)
@OnlyInLongSuite
final class OneOffFrontEndsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final String PASSWORD = "Vq7xk2Lm9Tz4Rb8Wc3Hn";
  private static final String WITH_SECRET = "mysql --password=" + PASSWORD + " -e 'select 1'";

  private static final DemoPerson PORTAL = new DemoPerson("api:portal", "", "token-of-portal");

  @TempDir private static Path folder;
  @AutoClose private static SshHosts hosts;
  @AutoClose private static Sandbox sandbox;
  private static SshHost host;
  private static SeenInSlack seen;

  @BeforeAll
  static void start() throws IOException {
    assumeTrue(SshHosts.isPossible(), "test hosts need root on Debian");
    hosts = new SshHosts(folder.resolve("hosts"));
    host = hosts.start("web");
    sandbox = TestingTasuki.prepare(folder.resolve("sandbox"));
    String policy =
        """

        policy:
          one-off:
            - who: [hanako, "api:holmes", "api:flood", "api:portal"]
              targets: [prod-a]
              actions: ["kubernetes.*"]
              runners: { web: {} }
              approvers: ["@sre-oncall"]
        """;
    String more =
        """
        console: { enabled: true }
        runners:
          web:
            ssh: { hosts: ["%s"], known-hosts: "%s" }
            identities: { deploy: { user: deploy, key: "file:%s" } }
            runbooks: [node-replace]
            targets: [prod-a]
        api:
          clients:
        """
                .formatted(host.address(), hosts.knownHosts(), hosts.key("deploy"))
            + agent("holmes", "{}")
            + agent("flood", "{ per-hour: 1, acts-for: [hanako, jiro] }")
            + agent("portal", "null").replace("      agent: null\n", "");
    sandbox.configure(yaml -> yaml.replace("\npolicy:\n", policy) + more);
    sandbox.startApplications();
    seen = new SeenInSlack(sandbox);
  }

  private static String agent(String name, String settings) {
    return """
        %s:
          tokens: [{ hash: "%s", expires: 2999-01-01 }]
          runbooks: [node-replace]
          targets: [prod-a]
          modes: [diagnose, execute]
          agent: %s
    """
        .formatted(name, Json.digestOfText("token-of-" + name), settings);
  }

  /** A change, a script that waits until the worker has been killed, and a read. */
  private static String threeCommands(String node, String mark) {
    return """
    kubectl cordon %1$s
    echo once >> /srv/%2$s; until [ -e /srv/%2$s.go ]; do sleep 0.2; done; seq --format=%%g 1000; printf 'pass%%s=%%s\\n' word "$(echo 8Wc3HnVq7xk2Lm9 | rev)"; echo '<!channel> & done'
    kubectl get node %1$s
    """
        .formatted(node, mark);
  }

  private RunView approveAndKill(String run, Recovery recovery, String mark) throws Exception {
    ChannelMessage request = seen.message(run, ApprovalReference.APPROVE);
    assertThat(recovery.awaitApprovalRequest(run).steps())
        .extracting(StepView::action)
        .containsSubsequence("kubernetes.cordon", "script.run", "kubernetes.get");
    recovery.assertUntouched();
    assertThat(host.run("ls /srv").text()).doesNotContain(mark);
    seen.as(DemoPerson.TARO).click(request, ApprovalReference.APPROVE);
    assertThat(Await.until(PATIENCE, () -> host.run("ls /srv").text().contains(mark))).isTrue();
    assertThat(Await.until(PATIENCE, () -> !outputs(run).isEmpty())).isTrue();

    sandbox.killWorker();
    host.write("/srv/" + mark + ".go", "");
    sandbox.startWorker();

    RunView end =
        recovery.await(run, "stops", view -> view.state().ended() || !view.open().held().isEmpty());
    assertThat(end.state()).isEqualTo(RunState.DONE);
    assertThat(end.answers()).hasSize(1);
    assertThat(recovery.cordons()).isOne();
    assertThat(host.read("/srv/" + mark).strip()).isEqualTo("once");
    return end;
  }

  private List<ChannelMessage> outputs(String run) {
    return seen.slack().messages().stream()
        .filter(it -> it.metadata().toString().contains(run))
        .filter(it -> it.metadata().toString().contains(":output:"))
        .toList();
  }

  @Test
  void aProgramStartsThePlanThatItHasConfirmed() {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    Map<String, String> body =
        new TreeMap<>(
            Map.of("reason", "A test", "commands", "kubectl get node " + recovery.node()));
    body.put("digest", postAsPortal("one-off-plans", body, 200).path("digest").asText());

    String run = postAsPortal("one-off-runs", body, 202).path("id").asText();

    assertThat(recovery.awaitApprovalRequest(run).start().requester().name())
        .isEqualTo("api:portal");
  }

  private static JsonNode postAsPortal(String route, Map<String, String> body, int status) {
    StarterApi.Answer answer = sandbox.api().post("/api/v1/" + route, PORTAL, Json.write(body));
    assertThat(answer.status()).as(answer.body()).isEqualTo(status);
    return Json.read(answer.body(), JsonNode.class);
  }

  @Test
  void fromSlackThreeCommandsReachTheirResultWithOneClickAcrossAKilledWorker() throws Exception {
    sandbox.startAsProcess(Application.WORKER);
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    Gestures hanako = seen.as(DemoPerson.HANAKO);
    String pasted = threeCommands(recovery.node(), "slack").replace("--format", "—format");

    hanako.command(
        "do —target prod-a --reason “Checkout is down” --runner web --host %s ```%s```"
            .formatted(host.address(), pasted));
    assertThat(hanako.awaitWindow("Request approval").json().toString())
        .contains("Long dashes were made hyphens", "kubernetes.cordon node=", "& done");
    hanako.submit();
    String run = hanako.awaitTold("It waits for approval").text().split("`", -1)[1];
    assertThat(approveAndKill(run, recovery, "slack").start().reason())
        .isEqualTo("Checkout is down");

    assertThat(Await.until(PATIENCE, () -> outputs(run).size() >= 3)).isTrue();
    List<ChannelMessage> outputs = outputs(run);
    assertThat(outputs).hasSize(3).allMatch(it -> it.thread().isPresent() && !it.broadcast());
    assertThat(Json.write(outputs.get(1).blocks()))
        .containsSubsequence("[...]", "password=***", "are left out")
        .doesNotContain("9mL2kx7qVnH3cW8");
    assertThat(outputs.get(1).text()).doesNotContain("<!channel>");
    assertThat(Json.write(outputs.get(2).blocks())).contains("name: " + recovery.node());
    hanako.command("logs " + run + " line2");
    assertThat(Json.write(hanako.awaitTold("The output of").blocks())).contains("\\n1000\\n");
    hanako.command("logs " + run + " line9");
    hanako.awaitTold("no output of a step");

    seen.click(hanako, run, RunButtons.NEXT_COMMAND);
    assertThat(hanako.awaitWindow("Show the steps").json().findValuesAsText("initial_value"))
        .containsExactly("Checkout is down");
  }

  @Test
  void theOfficialClientDoesTheSameAndReadsTheOutput() throws Exception {
    sandbox.startAsProcess(Application.WORKER);
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String url = sandbox.starterUrl() + "/api/v1/mcp";

    JsonNode proposed =
        McpServerIT.python("commands", url, threeCommands(recovery.node(), "agent"), host.address())
            .path("propose_commands");
    assertThat(proposed.path("waitsFor").asText()).isEqualTo("approval");
    String run = proposed.path("run").asText();
    assertThat(approveAndKill(run, recovery, "agent").start().agent()).contains("api:holmes");

    JsonNode output = McpServerIT.python("output", url, run).path("get_output");
    assertThat(output.path("complete").asBoolean()).isFalse();
    assertThat(output.path("whole").asText()).endsWith(ConsoleLinks.runPath(run) + "/output");
    JsonNode steps = output.at("/untrusted/steps");
    assertThat(steps).hasSize(3);
    assertThat(steps.at("/1/lines").toString()).contains("password=***", "<!channel> & done");
    assertThat(steps.at("/2/lines").toString()).contains("unschedulable: true");
  }

  @Test
  void anAgentProposesStepsForAMemberWithinItsRate() {
    String node = Recovery.ofSomeNode(sandbox).node();
    assertThat(propose("jiro", node, "Look").toString()).contains("No rule lets");
    assertThat(propose("taro", node, "Look").toString()).contains("not act for");

    String run = propose("hanako", node, "Look").at("/structuredContent/run").asText();

    assertThat(seen.watch().awaitApprovalRequest(run).start().requester().name())
        .isEqualTo(DemoPerson.HANAKO);
    assertThat(propose("hanako", node, "Look again").toString())
        .contains(RunbookError.AGENT_RATE.id());
  }

  private static JsonNode propose(String member, String node, String reason) {
    Map<String, Object> step =
        Map.of(
            "id",
            "look",
            "action",
            "kubernetes.get",
            "with",
            Map.of("apiVersion", "v1", "kind", "Node", "name", node));
    Map<String, Object> arguments =
        Map.of("steps", List.of(step), "member", member, "reason", reason);
    Map<String, Object> call = Map.of("name", "propose_commands", "arguments", arguments);
    String request =
        Json.write(Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/call", "params", call));
    DemoPerson agent = new DemoPerson("api:flood", "", "token-of-flood");
    return Json.read(sandbox.api().post("/api/v1/mcp", agent, request).body(), JsonNode.class)
        .path("result");
  }

  @Test
  void inAnIncidentsChannelTheRunJoinsItAndTheNextCommandNeedsNoReason() throws Exception {
    Gestures anywhere = seen.as(DemoPerson.HANAKO);
    anywhere.command("incident open SEV3 Search is slow");
    anywhere.awaitWindow("Search is slow");
    anywhere.fill("target", "prod-a").submit();
    String user = sandbox.person(DemoPerson.HANAKO).slackUser();
    Gestures hanako =
        anywhere.in(
            UnattendedSandbox.await(
                    () -> Maps.filterValues(seen.slack().channels(user), it -> it.contains("inc-")),
                    found -> !found.isEmpty())
                .keySet()
                .iterator()
                .next());
    String node = Recovery.ofSomeNode(sandbox).node();

    // The channel exists a moment before the incident knows of it.
    var _ = UnattendedSandbox.await(() -> emptyForm(hanako), form -> form.contains("INC-"));
    hanako.fill("commands", "kubectl cordon other").fill("reason", "It is slow").submit();
    hanako.awaitWindow("Request approval");
    hanako.fill("commands", "kubectl cordon " + node).submit();
    assertThat(hanako.awaitWindow("Check the steps again").json().toString())
        .contains("node=" + node);
    hanako.submit();

    assertThat(
            Await.until(
                PATIENCE,
                () ->
                    sandbox
                        .api()
                        .get("/api/v1/incidents/1", sandbox.person(DemoPerson.HANAKO))
                        .body()
                        .contains("one_off:")))
        .isTrue();
    hanako.command("do kubectl get node " + node);
    assertThat(hanako.awaitWindow("Request approval").json().toString())
        .contains("It is slow", "INC-");
  }

  private static String emptyForm(Gestures member) {
    try {
      member.command("do");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while opening the form", e);
    }
    return member.awaitWindow("Show the steps").json().toString();
  }

  @Test
  void theConsoleHasTheSameTwoStepsForThoseWhomThePolicyNames() {
    Visitor jiro = Visitor.signedIn(sandbox.starterUrl(), sandbox.person("jiro"));
    assertThat(jiro.get("/console/runbooks").html()).doesNotContain("/console/one-off");
    assertThat(jiro.get("/console/one-off").status()).isEqualTo(403);
    Visitor hanako = Visitor.signedIn(sandbox.starterUrl(), sandbox.person(DemoPerson.HANAKO));
    assertThat(hanako.get("/console/runbooks").html()).contains("/console/one-off");
    Visitor.Seen form = hanako.get("/console/one-off");
    String node = Recovery.ofSomeNode(sandbox).node();

    Visitor.Seen refused =
        hanako.send(form, "plan", "commands", "uptime <x>", "reason", "It hangs");
    assertThat(refused.text()).contains("uptime <x>", "runner");
    assertThat(refused.html()).contains("value=\"It hangs\"", "&lt;x&gt;</textarea>");
    Visitor.Seen plan =
        hanako.send(
            form, "plan", "commands", "kubectl cordon “" + node + "”", "reason", "It hangs");
    assertThat(plan.text()).contains("Curly quotes were made straight", "node=" + node);
    assertThat(hanako.send(plan, "start", "commands", "kubectl cordon other").text())
        .contains("nothing was started");
    Visitor.Seen run = hanako.follow(hanako.send(plan, "start"));

    assertThat(run.text()).contains("Next command");
    String id = run.response().uri().getPath().replaceFirst(".*/", "");
    assertThat(hanako.get("/console/one-off?after=" + id).html()).contains("value=\"It hangs\"");
  }

  @Test
  void aPastedSecretIsRefusedAndRecordedNowhere() throws Exception {
    Gestures hanako = seen.as(DemoPerson.HANAKO);
    hanako.command("do " + WITH_SECRET);
    hanako.awaitTold("seems to contain a secret");
    hanako.command("do");
    hanako.awaitWindow("Show the steps");
    hanako.fill("commands", WITH_SECRET).fill("reason", "A test").fill("runner", "web").submit();
    String window = hanako.awaitWindow("seems to contain a secret").json().toString();
    Visitor console = Visitor.signedIn(sandbox.starterUrl(), sandbox.person(DemoPerson.HANAKO));
    assertThat(
            console
                .send(
                    console.get("/console/one-off"),
                    "plan",
                    "commands",
                    WITH_SECRET,
                    "reason",
                    "A test")
                .text())
        .contains("seems to contain a secret");

    Map<String, String> places = new TreeMap<>(SecretSearch.places(sandbox));
    places.put("window", window);
    SecretSearch.assertNowhere(Map.of("the password", PASSWORD), places);
  }
}
